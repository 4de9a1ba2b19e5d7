package lockstep;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.concurrent.CancellationException;
import org.redisson.api.RFuture;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Runs work under a Redisson lock. {@code withLock} returns the work's result or throws its
 * exception. Without starting the work, it throws {@link BusyException} after the wait,
 * {@link CancellationException} if the thread is interrupted, {@link IllegalStateException} inside
 * a transaction, and a {@code CompletionException} if Redis fails.
 */
final class Locks {
    private static final Logger log = LoggerFactory.getLogger(Locks.class);

    private final RedissonClient redisson;

    Locks(RedissonClient redisson) {
        this.redisson = redisson;
    }

    // @start region="withLock"
    interface Work<T, E extends Throwable> {
        T run() throws E;
    }

    <T, E extends Throwable> T withLock(
            String key, Work<T, E> work) throws E {
        // An open transaction would commit after the unlock.
        if (TransactionSynchronizationManager
                .isActualTransactionActive()) {
            throw new IllegalStateException("lock first");
        }
        RLock lock = redisson.getLock(key);
        // Wait 3 s. No leaseTime, so the watchdog renews.
        if (!await(lock.tryLockAsync(3, SECONDS))) {
            throw new BusyException();
        }
        try {
            if (Thread.currentThread().isInterrupted()) {
                throw new CancellationException();
            }
            return work.run();
        } finally {
            unlockOrLog(lock);
        }
    }

    static void unlockOrLog(RLock lock) {
        try {
            await(lock.unlockAsync());
        } catch (RuntimeException e) { // lost, or Redis down
            log.error("unlock {}", lock.getName(), e);
        }
    }

    // Waits through an interrupt. Interrupted, tryLock()
    // can throw and still leave the lock held and renewed.
    static <T> T await(RFuture<T> reply) {
        return reply.toCompletableFuture().join();
    }
    // @end
}
