package lockstep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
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
    String sale = "UPDATE stock SET quantity = quantity - 1";
    int alerts;

    @Test
    void mistakeOversells() {
        sellTwiceWithoutRedis();
        assertEquals(-1, left());
    }

    @Test
    void carryingOnIsSafeIfTheUpdateChecksTheStock() {
        sale += " WHERE quantity >= 1";
        sellTwiceWithoutRedis();
        assertEquals(0, left());
    }

    @Test
    void cureSellsNothing() {
        StoreDown shop = shop(() -> {});
        redis.crash();
        assertThrows(UnsupportedOperationException.class, shop::cure);
        assertEquals(1, left());
        assertEquals(1, alerts);
    }

    @Test
    void cureTellsBusyFromDown() {
        shop(() -> assertThrows(BusyException.class, shop(() -> {})::cure)).cure();
        assertEquals(0, left());
        assertEquals(0, alerts);
    }

    @Test
    void cureTellsAFailureOfTheWorkFromDown() {
        var own = new CompletionException(new RedisException("the work's own cache"));
        StoreDown shop = shop(() -> {
            throw own;
        });
        assertSame(own, assertThrows(RuntimeException.class, shop::cure));
        assertEquals(0, alerts);
    }

    @Test
    void cureReportsTheSaleThoughUnlockFails() {
        assertTrue(shop(redis::crash).cure());
        assertEquals(0, left());
    }

    @Test
    void cureTellsAnInterruptFromDownAndLeavesNoLock() {
        StoreDown shop = shop(() -> {});
        redis.delayRepliesAndInterrupt();
        assertThrows(CancellationException.class, shop::cure);
        assertTrue(Thread.interrupted());
        assertFalse(redis.has("stock"));
        assertEquals(0, alerts);
    }

    @Test
    void cureDoesNotProlongAKeyLeftByAnOutage() {
        StoreDown shop = shop(() -> redis.send("ACL", "SETUSER", "default", "-eval", "-evalsha"));
        assertTrue(shop.cure());
        redis.send("ACL", "SETUSER", "default", "+@all");
        redis.send("PEXPIRE", "stock", "1000");
        assertFalse(shop.cure());
        assertFalse(redis.has("stock"));
    }

    private void sellTwiceWithoutRedis() {
        StoreDown second = shop(() -> {});
        StoreDown first = shop(() -> second.mistake(b));
        redis.crash();
        first.mistake(a);
    }

    private int left() {
        return jdbc.queryForObject("SELECT quantity FROM stock", Integer.class);
    }

    private StoreDown shop(Runnable afterRead) {
        var shop = new StoreDown() {
            @Override
            boolean readAndSell() {
                if (left() == 0) return false;
                afterRead.run();
                return jdbc.update(sale) == 1;
            }

            @Override
            void alert(RuntimeException cause) {
                alerts++;
            }

            @Override
            RuntimeException unavailable(RuntimeException cause) {
                return new UnsupportedOperationException(cause);
            }
        };
        shop.locks = new Locks(redis.client());
        return shop;
    }
}
