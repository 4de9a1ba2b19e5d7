package lockstep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import lockstep.LockAndTransaction.Cure;
import lockstep.LockAndTransaction.Mistake;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.core.StringRedisTemplate;

/** redis/01: A dies before it can send an EXPIRE. */
class SetnxExpireIT {
    @AutoClose final Redis redis = new Redis();
    final SetnxExpire a = new SetnxExpire() {};

    @BeforeEach
    void dieBeforeExpire() {
        a.redis = new StringRedisTemplate(redis.template.getConnectionFactory()) {
            @Override
            public Boolean expire(String key, Duration timeout) {
                throw new UnknownError("killed");
            }
        };
    }

    @Test
    void mistakeLeavesAKeyWithoutTtl() {
        assertThrows(UnknownError.class, () -> a.new Mistake().tryLock("key", "A"));
        assertEquals("-1", redis.send("TTL", "key"));
        assertFalse(a.new Mistake().tryLock("key", "B"));
    }

    @Test
    void cureSetsTheTtlWithTheKey() {
        assertTrue(a.new Cure().tryLock("key", "A"));
        assertEquals(28, Integer.parseInt(redis.send("TTL", "key")), 2);
        assertFalse(a.new Cure().tryLock("key", "B"));
        redis.expire("key");
        assertTrue(a.new Cure().tryLock("key", "B"));
    }
}
