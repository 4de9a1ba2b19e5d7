package lockstep;

import lockstep.Prices.Price;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.springframework.jdbc.core.JdbcTemplate;

abstract class Failover {
    RedissonClient redisson;
    Locks locks;
    JdbcTemplate jdbc;
    Prices prices;

    abstract long revise(Price old);

    void mistake(long id) {
        // @start region="redis/09 mistake"
        // On any Redis with replicas
        RLock lock = redisson.getLock("price");
        lock.lock();
        try {
            Price old = prices.read(id);
            prices.save(id, revise(old));
        } finally {
            lock.unlock();
        }
        // @end
    }

    long cure(long id) {
        // @start region="redis/09 cure"
        return locks.withLock("price", () -> {
            Price old = prices.read(id);
            long cents = revise(old);
            int rows = jdbc.update("""
                UPDATE price SET cents = ?, version = version + 1
                WHERE id = ? AND version = ?
                """, cents, id, old.version());
            if (rows == 0) { // somebody wrote since our read
                throw new LockLostException();
            }
            return cents;
        });
        // @end
    }
}
