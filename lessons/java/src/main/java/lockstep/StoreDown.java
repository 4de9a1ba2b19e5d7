package lockstep;

import static lockstep.Locks.unlockOrLog;

import org.redisson.api.RLock;
import org.redisson.client.RedisException;

abstract class StoreDown {
    abstract void readAndSell();

    abstract void alert(RedisException cause);

    abstract RuntimeException unavailable(RedisException cause);

    void mistake(RLock lock) {
        // @start region="redis/25 mistake"
        boolean locked = false;
        try {
            locked = lock.tryLock();
            if (!locked) throw new BusyException();
        } catch (RedisException down) {
            alert(down); // and carry on
        }
        try {
            readAndSell();
        } finally {
            if (locked) lock.unlock();
        }
        // @end
    }

    void cure(RLock lock) {
        // @start region="redis/25 cure"
        try {
            if (!lock.tryLock()) throw new BusyException();
        } catch (RedisException down) {
            alert(down);
            throw unavailable(down); // HTTP 503
        }
        try {
            readAndSell();
        } finally {
            unlockOrLog(lock); // never throws: the sale stands
        }
        // @end
    }
}
