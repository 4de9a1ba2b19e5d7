"""Checks kazoo's recipes on the server at argv[1] and prints the name of each that passes."""

import sys
import threading
from concurrent import futures

from kazoo.client import KazooClient

PATIENCE = 60  # seconds, for something that must happen
GLANCE = 0.05  # seconds, for something that must not


def mutex():
    held = a.Lock("/mutex/deep")
    held.acquire()
    hand_over(b.Lock("/mutex/deep"), held.release)


def session_end():
    holder = connect()
    holder.Lock("/end").acquire()
    hand_over(b.Lock("/end"), holder.stop)


def read_write():
    first, second, writer = a.ReadLock("/rw"), b.ReadLock("/rw"), c.WriteLock("/rw")
    first.acquire()
    second.acquire()
    hand_over(writer, first.release, second.release)
    hand_over(first, writer.release)


def semaphore():
    first, second, third = (z.Semaphore("/semaphore", max_leases=2) for z in (a, b, c))
    first.acquire()
    second.acquire()
    hand_over(third, first.release)


def election():
    elected, resign = threading.Event(), threading.Event()

    def lead():
        elected.set()
        resign.wait()

    start(lambda: a.Election("/election", "a").run(lead))
    elected.wait()
    second, seen = b.Election("/election", "b"), []
    blocked_until(lambda: second.run(lambda: seen.extend(second.contenders())), resign.set)
    assert seen == ["b"], f"b led among {seen}"


def barrier():
    gate = a.Barrier("/barrier/gate")
    gate.create()
    assert blocked_until(b.Barrier("/barrier/gate").wait, gate.remove)


def double_barrier():
    first, second = (z.DoubleBarrier("/double", 2) for z in (a, b))
    blocked_until(first.enter, second.enter)
    assert first.participating and second.participating
    blocked_until(first.leave, second.leave)


def hand_over(lock, *releases):
    """Checks that lock is refused, and that a waiter gets it only after all releases."""
    assert not lock.acquire(blocking=False), "a held lock was granted"
    assert blocked_until(lock.acquire, *releases), "the waiter gave up"


def blocked_until(waiter, *steps):
    """Checks that waiter blocks before each of the steps, and returns its result."""
    waiting = start(waiter)
    for step in steps:
        assert not futures.wait([waiting], GLANCE).done, f"the waiter did not wait: {waiting}"
        step()
    return waiting.result()


def start(step):
    """Runs step in a daemon thread, so that a stuck one does not prevent the exit."""
    future = futures.Future()

    def run():
        try:
            future.set_result(step())
        except Exception as error:
            future.set_exception(error)

    threading.Thread(target=run, daemon=True).start()
    return future


def connect():
    client = KazooClient(sys.argv[1], timeout=PATIENCE)
    client.start(PATIENCE)
    return client


a, b, c = connect(), connect(), connect()
for recipe in mutex, session_end, read_write, semaphore, election, barrier, double_barrier:
    start(recipe).result(PATIENCE)
    print(recipe.__name__)
