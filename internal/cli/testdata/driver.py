"""A driver for a lock on Redis, without a library. Its argument names a mistake."""

import os
import random
import socket
import sys
import time
from typing import BinaryIO

RELEASE = "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0"

mistake = sys.argv[1] if len(sys.argv) > 1 else ""
stream: BinaryIO


def call(*words: str) -> bytes:
    """Sends a command whose reply is one line."""
    stream.write(f"*{len(words)}\r\n".encode() + b"".join(b"$%d\r\n%s\r\n" % (len(w.encode()), w.encode()) for w in words))
    stream.flush()
    return stream.readline().strip()


with open("pids", "a") as pids:
    print(os.getpid(), file=pids)
print("ready 1 token" if mistake == "separate-incr" else "ready 1", flush=True)
for line in sys.stdin:
    answer = "ok"
    try:
        match line.split():
            case ["open", port, ttl_ms, seed]:
                random.seed(seed)
                connection = socket.create_connection(("127.0.0.1", int(port)))
                stream = connection.makefile("rwb")  # type: ignore[assignment]
            case ["acquire", name, wait_ms]:
                if mistake == "dies":
                    sys.exit("out of \x1b[2Jluck")
                if mistake == "hangs":
                    with open("hanging", "w") as sign:
                        print("at work", file=sign)
                    while True:
                        pass
                if mistake == "counts":
                    call("HINCRBY", "attempts", name, "1")
                key, owner, end = "lock:" + name, str(random.getrandbits(64)), time.monotonic() + int(wait_ms) / 1000
                while call("SET", key, owner, "NX", "PX", ttl_ms) != b"+OK":
                    if time.monotonic() >= end:
                        answer = "no"
                        break
                    time.sleep(int(ttl_ms) / 10_000)
                if mistake == "separate-incr" and answer == "ok":  # wrong: the lease can end before this request
                    answer = f"ok {int(call('INCR', 'tokens')[1:])}"
                if mistake == "two-keys" and answer == "ok":  # either key could be the lock
                    call("SET", "holder:" + name, owner, "PX", ttl_ms)
            case ["release"] if mistake == "plain-delete":
                call("DEL", key)
            case ["release"]:
                call("EVAL", RELEASE, "1", key, owner)
            case ["close"]:
                connection.close()
                stream.close()
    except OSError as error:
        answer = f"error {error!r}"
    print(answer, flush=True)
