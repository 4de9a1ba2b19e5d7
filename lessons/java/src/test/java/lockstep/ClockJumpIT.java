package lockstep;

import static java.util.concurrent.TimeUnit.SECONDS;
import static lockstep.Threads.unchecked;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import lockstep.Prices.Price;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.redisson.RedissonRedLock;
import org.redisson.api.RLock;

/** redis/13: A has servers 1 to 3. The clock of 3 jumps, and B gets 3 to 5. Each adds 10. */
@SuppressWarnings("deprecation")
class ClockJumpIT {
    final List<Redis> servers = Stream.generate(Redis::new).limit(5).toList();
    final PriceTable table = new PriceTable();
    final RLock[] a = locks();
    final RLock[] b = locks();

    @BeforeEach
    void keepAFromTwoServers() {
        for (Redis server : servers.subList(3, 5)) {
            server.send("HSET", "price", "an earlier holder", "1");
            server.send("EXPIRE", "price", "600");
        }
    }

    @AfterEach
    void stop() {
        servers.forEach(Redis::close);
    }

    @Test
    void mistakeLosesAnUpdateAndUnlockReportsNothing() {
        mistake(a, () -> {
            jump();
            mistake(b, () -> {});
            assertEquals(110, table.cents());
        });
        assertEquals(110, table.cents());
    }

    @Test
    void cureRejectsTheEarlierSigner() {
        assertThrows(LockLostException.class, () -> cure(a, () -> {
            jump();
            cure(b, () -> {});
        }));
        cure(a, () -> {});
        assertEquals(120, table.cents());
    }

    private void jump() {
        servers.subList(2, 5).forEach(server -> server.expire("price"));
        assertTrue(servers.get(0).has("price") && servers.get(1).has("price"));
    }

    private void mistake(RLock[] n, Runnable afterRead) {
        assertDoesNotThrow(() -> client(afterRead).mistake(1, n[0], n[1], n[2], n[3], n[4]));
    }

    private void cure(RLock[] nodes, Runnable afterRead) {
        RLock lock = new RedissonRedLock(nodes);
        assertTrue(unchecked(() -> lock.tryLock(1, 10, SECONDS)));
        try {
            client(afterRead).cure(1);
        } finally {
            lock.unlock();
        }
    }

    /** Returns one client's locks. It uses each once, so that class loading costs none of the 1 s wait. */
    private RLock[] locks() {
        RLock[] locks = servers.stream().map(s -> s.client().getLock("price")).toArray(RLock[]::new);
        for (RLock lock : locks) {
            lock.lock();
            lock.unlock();
        }
        return locks;
    }

    private ClockJump client(Runnable afterRead) {
        var client = new ClockJump() {
            @Override
            long revise(Price old) {
                afterRead.run();
                return old.cents() + 10;
            }
        };
        client.jdbc = table.jdbc;
        client.prices = table;
        return client;
    }
}
