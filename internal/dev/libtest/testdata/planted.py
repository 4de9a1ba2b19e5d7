"""A driver with a hand-written Redis lock. Its argument names a mistake, or is "none"."""

import secrets
import sys
import time
from contextlib import suppress
from threading import Event, Thread
from typing import cast

from redis import Redis, RedisError
from redis.backoff import NoBackoff
from redis.retry import Retry

MISTAKE = sys.argv[1]
IF_OWNER = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call(%s)"
RENEW = IF_OWNER % "'PEXPIRE', KEYS[1], ARGV[2]"
FREE = IF_OWNER % "'DEL', KEYS[1]"
POLL_MS = 500
SURVIVES = [] if MISTAKE == "dying-watchdog" else [RedisError]  # the next renewal may still be in time


class Lock:
    def __init__(self, client: Redis, name: str, ttl_ms: int) -> None:
        self.client, self.key, self.ttl_ms = client, f"lock:{name}", ttl_ms
        self.owner = secrets.token_hex(16)
        self.stopped = Event()

    def acquire(self, wait_ms: int) -> bool:
        retries = wait_ms // POLL_MS
        while not self.take():
            if retries == 0:
                return False
            retries -= 1
            time.sleep(POLL_MS / 1000)
        Thread(target=self.watch, daemon=True).start()
        return True

    def take(self) -> bool:
        if MISTAKE == "getset":  # the value is the end of the lease
            now = int(time.time() * 1000)
            if self.client.setnx(self.key, now + self.ttl_ms):
                return True
            end = cast(bytes | None, self.client.get(self.key))
            return end is not None and int(end) < now and self.client.getset(self.key, now + self.ttl_ms) == end
        if MISTAKE == "setnx-expire":
            return bool(self.client.setnx(self.key, self.owner) and self.client.pexpire(self.key, self.ttl_ms))
        return bool(self.client.set(self.key, self.owner, nx=True, px=self.ttl_ms))

    def watch(self) -> None:
        while not self.stopped.wait(self.ttl_ms / 3000):
            with suppress(*SURVIVES):
                if MISTAKE in ("unstopped-watchdog", "plain-pexpire"):
                    self.client.pexpire(self.key, self.ttl_ms)
                else:
                    self.client.eval(RENEW, 1, self.key, self.owner, self.ttl_ms)

    def release(self) -> None:
        if MISTAKE != "unstopped-watchdog":
            self.stopped.set()
        if MISTAKE in ("plain-delete", "getset"):
            self.client.delete(self.key)
        elif MISTAKE == "get-then-delete":
            if self.client.get(self.key) == self.owner.encode():
                self.client.delete(self.key)
        else:
            self.client.eval(FREE, 1, self.key, self.owner)


client: Redis
ttl_ms: int
locks: list[Lock] = []

print("ready 1", flush=True)
for line in sys.stdin:
    answer = "ok"
    try:
        match line.split():
            case ["open", port, ttl, _]:
                client, ttl_ms = Redis("127.0.0.1", int(port), retry=Retry(NoBackoff(), 0)), int(ttl)
            case ["acquire", name, wait]:
                locks.append(Lock(client, name, ttl_ms))
                answer = "ok" if locks[-1].acquire(int(wait)) else "no"
            case ["release"]:
                locks[-1].release()
            case ["close"]:
                while locks:
                    locks.pop().stopped.set()
                client.close()
    except RedisError as error:
        answer = f"error {error!r}"
    print(answer, flush=True)
