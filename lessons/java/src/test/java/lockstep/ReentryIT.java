package lockstep;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;

/** redis/08: A asks again for its own lock. */
class ReentryIT extends Reentry {
    @AutoClose final Redis server = new Redis();

    ReentryIT() {
        redis = server.template;
    }

    @Test
    void mistakeRefusesItsOwnHolder() {
        assertTrue(new Mistake().tryLock("key", "A", 60_000));
        assertFalse(new Mistake().tryLock("key", "A", 5000));
    }

    @Test
    void cureFreesTheLockAtTheLastUnlock() {
        assertTrue(tryLock("key", "A", 60_000));
        assertTrue(tryLock("key", "A", 60_000));
        assertFalse(unlock("key", "B"));
        assertTrue(unlock("key", "A"));
        assertFalse(tryLock("key", "B", 60_000));
        assertTrue(unlock("key", "A"));
        assertTrue(tryLock("key", "B", 60_000));
        assertFalse(unlock("key", "A"));
    }

    @Test
    void cureOnlyExtendsTheTtl() {
        tryLock("key", "A", 60_000);
        tryLock("key", "A", 5000);
        assertEquals(55, redis.getExpire("key"), 5);
        tryLock("key", "A", 90_000);
        assertEquals(85, redis.getExpire("key"), 5);
    }

    @Test
    void redissonResetsTheTtlAndPublishesTheLastUnlock() {
        RedissonClient redisson = server.client();
        RLock theirs = redisson.getLock("key");
        theirs.lock(60, SECONDS);
        theirs.lock(20, SECONDS);
        assertEquals("2", server.send("HGET", "key", redisson.getId() + ":" + Thread.currentThread().threadId()));
        assertEquals(15, redis.getExpire("key"), 5);
        theirs.unlock();
        assertFalse(server.send("INFO", "commandstats").contains("publish:"));
        theirs.unlock();
        assertTrue(server.send("INFO", "commandstats").contains("publish:"));
    }
}
