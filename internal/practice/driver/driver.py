"""Connects a learner's mylock.py to lockstep. Package own reads its reports of a loop and of a flood."""

import faulthandler
import os
import random
import signal
import sys
import threading
import time
import traceback
from collections import deque
from typing import Any

from redis import ConnectionPool, Redis
from redis.backoff import NoBackoff
from redis.retry import Retry

MAX_REQUESTS_PER_SECOND = 200


def own_line(stack: traceback.StackSummary) -> str:
    """Returns the innermost position in the learner's file, or nothing."""
    lines = [f"mylock.py:{frame.lineno}: " for frame in stack if frame.filename.endswith("mylock.py")]
    return lines[-1] if lines else ""


def describe(error: BaseException) -> str:
    name = f"{type(error).__module__}.{type(error).__name__}".removeprefix("builtins.")
    text = f"{own_line(traceback.extract_tb(error.__traceback__))}{name}: {error}"
    return " ".join(text.split())[:300]


def report_dead_thread(death: threading.ExceptHookArgs) -> None:
    if isinstance(death.exc_value, Exception):
        print(describe(death.exc_value))


class Pool(ConnectionPool):
    """Notices a flood of requests, and ends the threads that an earlier run has left behind."""

    def __init__(self, port: int) -> None:
        super().__init__(host="127.0.0.1", port=port, socket_timeout=2, decode_responses=True, retry=Retry(NoBackoff(), 0))
        self.requests: deque[float] = deque(maxlen=MAX_REQUESTS_PER_SECOND)
        self.run_is_over = False

    def get_connection(self, *args: Any, **options: Any) -> Any:
        if self.run_is_over:
            raise SystemExit
        self.requests.append(time.monotonic())
        if len(self.requests) == MAX_REQUESTS_PER_SECOND and self.requests[-1] - self.requests[0] < 1:
            print(f"\nlockstep: flood {own_line(traceback.extract_stack())}", flush=True)
            os._exit(1)
        return super().get_connection(*args, **options)


class Attempt:
    """Reports a loss only between this attempt's grant and its release."""

    def __init__(self, redis: Redis, key: str, ttl_ms: int) -> None:
        from mylock import MyLock  # here, so that a failing import is answered like any other error

        self.lock = MyLock(redis, key, ttl_ms)
        self.held = self.lost = False

    def acquire(self) -> None:
        if not self.lock.try_lock(self.on_lost):
            say("no")
            return
        token = self.lock.token
        if type(token) is not int or not 0 <= token < 2**63:
            raise ValueError(f"token must be an int from 0 to 2**63 - 1, not {token!r}")
        say(f"ok {token}")
        self.held = True
        if self.lost:
            say("lost")

    def on_lost(self) -> None:
        self.lost = True
        if self.held:
            say("lost")

    def release(self) -> None:
        self.held = False
        self.lock.unlock()


def say(line: str) -> None:
    os.write(answers, f"{line}\n".encode(errors="replace"))


answers = os.dup(1)
os.dup2(2, 1)  # so that print is never taken for an answer
requests, sys.stdin = sys.stdin, open(os.devnull)  # noqa: SIM115 (nor a request for the input of a debugger)
faulthandler.register(signal.SIGXCPU, all_threads=False, chain=True)  # prints the stack of an endless loop, and exits
threading.excepthook = report_dead_thread

say("ready 1 try token")
for request in requests:
    try:
        match request.split():
            case ["open", port, ttl_ms, seed]:
                random.seed(seed)
                pool = Pool(int(port))
                redis = Redis(connection_pool=pool)
            case ["acquire", key, _]:
                attempt = Attempt(redis, key, int(ttl_ms))
                attempt.acquire()
                continue
            case ["release"]:
                attempt.release()
            case ["close"]:
                pool.run_is_over = True
                pool.disconnect()
        say("ok")
    except BaseException as error:
        say(f"error {describe(error)}")
os._exit(0)
