"""Connects a learner's mylock.py to lockstep. Package own reads its reports of a loop and of a flood."""

import faulthandler
import os
import random
import signal
import sys
import threading
import time
import traceback
import warnings
from collections import deque
from concurrent.futures import ThreadPoolExecutor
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
    """One MyLock. It reports a loss from its grant on, until its client begins another attempt."""

    def __init__(self, client: Client, key: str) -> None:
        from mylock import MyLock  # here, so that a failing import is answered like any other error

        self.client = client
        self.lock = MyLock(client.redis, key, client.ttl_ms)
        self.granted = self.lost = False

    def acquire(self) -> None:
        if not self.lock.try_lock(self.on_lost):
            self.client.say("no")
            return
        token = self.lock.token
        if type(token) is not int or not 0 <= token < 2**63:
            raise ValueError(f"token must be an int from 0 to 2**63 - 1, not {token!r}")
        self.client.say(f"ok {token}")
        self.granted = True
        if self.lost:
            self.client.say("lost")

    def on_lost(self) -> None:
        self.lost = True
        if self.granted and self.client.attempt is self:
            self.client.say("lost")


class Client:
    """Answers the lines that begin with a prefix."""

    def __init__(self, prefix: str) -> None:
        self.prefix = prefix
        self.attempt: Attempt | None = None

    def say(self, line: str) -> None:
        os.write(answers, f"{self.prefix}{line}\n".encode(errors="replace"))

    def obey(self, request: str) -> None:
        try:
            match request.removeprefix(self.prefix).split():
                case ["open", port, ttl_ms, seed]:
                    random.seed(seed)
                    self.pool, self.ttl_ms = Pool(int(port)), int(ttl_ms)
                    self.redis = Redis(connection_pool=self.pool)
                case ["acquire", key, _]:
                    self.attempt = Attempt(self, key)
                    self.attempt.acquire()
                    return
                case ["release"] if self.attempt:
                    self.attempt.lock.unlock()
                case ["close"]:
                    self.attempt = None
                    self.pool.run_is_over = True
                    self.pool.disconnect()
            self.say("ok")
        except BaseException as error:
            self.say(f"error {describe(error)}")


answers = os.dup(1)
os.dup2(2, 1)  # so that print is never taken for an answer
requests, sys.stdin = sys.stdin, open(os.devnull)  # noqa: SIM115 (nor a request for the input of a debugger)
faulthandler.register(signal.SIGXCPU, all_threads=False, chain=True)  # prints the stack of an endless loop, and exits
threading.excepthook = report_dead_thread
warnings.filterwarnings("ignore", ".*experimental")  # redis-py says that of IFEQ and DELEX

first, second = Client(""), Client("2 ")  # see own/threads.go
second_thread = ThreadPoolExecutor(max_workers=1)
first.say("ready 1 try token")
for request in requests:
    if request.startswith(second.prefix):
        second_thread.submit(second.obey, request)
    else:
        first.obey(request)
os._exit(0)
