package lockstep;

import static java.util.concurrent.TimeUnit.SECONDS;
import static lockstep.Locks.await;
import static lockstep.Locks.unlockOrLog;

import java.util.concurrent.ThreadLocalRandom;
import org.redisson.RedissonFencedLock;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;

abstract class LongPause {
    RedissonClient redisson;
    Prices prices;

    abstract long compute();

    /** See {@link StaleWrite.Cure}. */
    abstract void save(long id, long cents, long token);

    void mistake(long id) {
        // @start region="redis/15 mistake"
        RLock lock = redisson.getLock("price");
        lock.lock();
        try {
            long cents = compute();
            if (lock.isHeldByCurrentThread()) {
                // A long GC pause can begin here.
                prices.save(id, cents);
            }
        } finally {
            lock.unlock();
        }
        // @end
    }

    void cure(long id) {
        // @start region="redis/15 cure"
        var lock = (RedissonFencedLock) // to pass an owner
            redisson.getFencedLock("price");
        long me = ThreadLocalRandom.current().nextLong();
        Long token = await( // me and await: see withLock()
            lock.tryLockAndGetTokenAsync(3, -1, SECONDS, me));
        if (token == null) throw new BusyException();
        try {
            // UPDATE ... WHERE id = ? AND token <= ?
            save(id, compute(), token); // or LockLostException
        } finally {
            unlockOrLog(lock, me); // never throws
        }
        // @end
    }
}
