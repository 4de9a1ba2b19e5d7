package lockstep;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;

abstract class OtherThread {
    RedissonClient redisson;
    Locks locks;
    Executor pool;

    abstract String work();

    void mistake() {
        // @start region="redis/27 mistake"
        RLock lock = redisson.getLock("lock:job");
        lock.lock(); // in the caller's thread
        CompletableFuture.runAsync(() -> {
            try {
                work();
            } finally {
                lock.unlock();
            }
        }, pool);
        // @end
    }

    CompletableFuture<String> cure() {
        // @start region="redis/27 cure"
        return CompletableFuture.supplyAsync(() -> {
            // Locks and unlocks in the pool's thread
            return locks.withLock("lock:job", this::work);
        }, pool);
        // @end
    }
}
