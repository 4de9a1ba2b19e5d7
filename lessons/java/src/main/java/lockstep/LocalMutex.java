package lockstep;

import org.redisson.api.RedissonClient;

abstract class LocalMutex {
    interface Stock {
        int read(long item);

        void takeOne(long item);
    }

    RedissonClient redisson;
    Stock stock;

    // @start region="why/01 mistake"
    // Every JVM has a monitor of its own.
    synchronized void sell(long item) {
        if (stock.read(item) > 0) {
            stock.takeOne(item);
        }
    }
    // @end

    boolean cure(long item) {
        // @start region="why/01 cure"
        var locks = new Locks(redisson); // our own helper
        // Locks the key in Redis, runs the lambda, unlocks.
        return locks.withLock("lock:stock:" + item, () -> {
            if (stock.read(item) > 0) {
                stock.takeOne(item);
                return true;
            }
            return false; // sold out
        });
        // @end
    }
}
