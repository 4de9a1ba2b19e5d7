package lockstep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.redisson.api.RLock;
import org.redisson.client.RedisException;
import org.springframework.jdbc.core.JdbcTemplate;

/** redis/25: Redis goes down, and one item is left. */
class StoreDownIT {
    @AutoClose final Redis redis = new Redis();
    final JdbcTemplate jdbc = Database.MYSQL.table("stock", "quantity INT", "(1)");
    final RLock a = redis.client().getLock("stock");
    final RLock b = redis.client().getLock("stock");
    int alerts;

    @Test
    void mistakeOversells() {
        redis.crash();
        shop(() -> shop(() -> {}).mistake(b)).mistake(a);
        assertEquals(-1, left());
    }

    @Test
    void cureSellsNothing() {
        redis.crash();
        assertThrows(UnsupportedOperationException.class, () -> shop(() -> {}).cure(a));
        assertEquals(1, left());
        assertEquals(1, alerts);
    }

    @Test
    void cureTellsBusyFromDown() {
        shop(() -> assertThrows(BusyException.class, () -> shop(() -> {}).cure(b))).cure(a);
        assertEquals(0, left());
        assertEquals(0, alerts);
    }

    @Test
    void cureReportsTheSaleThoughUnlockFails() {
        shop(redis::crash).cure(a);
        assertEquals(0, left());
    }

    private int left() {
        return jdbc.queryForObject("SELECT quantity FROM stock", Integer.class);
    }

    private StoreDown shop(Runnable afterRead) {
        return new StoreDown() {
            @Override
            void readAndSell() {
                if (left() == 0) return;
                afterRead.run();
                jdbc.update("UPDATE stock SET quantity = quantity - 1");
            }

            @Override
            void alert(RedisException cause) {
                alerts++;
            }

            @Override
            RuntimeException unavailable(RedisException cause) {
                return new UnsupportedOperationException(cause);
            }
        };
    }
}
