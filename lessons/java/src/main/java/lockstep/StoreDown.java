package lockstep;

import org.redisson.api.RLock;
import org.redisson.client.RedisException;

abstract class StoreDown {
    Locks locks;

    /** Reports whether it sold an item. */
    abstract boolean readAndSell();

    abstract void alert(RuntimeException cause);

    abstract RuntimeException unavailable(RuntimeException cause);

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

    boolean cure() {
        // @start region="redis/25 cure"
        try {
            // BusyException if the lock is held
            return locks.withLock("stock", this::readAndSell);
        } catch (LockStoreException down) {
            alert(down);
            throw unavailable(down); // HTTP 503
        }
        // @end
    }
}
