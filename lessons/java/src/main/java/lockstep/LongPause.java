package lockstep;

import org.redisson.api.RFencedLock;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.slf4j.Logger;

abstract class LongPause {
    RedissonClient redisson;
    Logger log;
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
        RFencedLock lock = redisson.getFencedLock("price");
        long token = lock.lockAndGetToken();
        try {
            // UPDATE ... WHERE id = ? AND token <= ?
            save(id, compute(), token); // or LockLostException
        } finally {
            try {
                lock.unlock();
            } catch (IllegalMonitorStateException lost) {
                log.warn("the lease was over", lost);
            }
        }
        // @end
    }
}
