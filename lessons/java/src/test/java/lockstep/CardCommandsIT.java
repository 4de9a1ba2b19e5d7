package lockstep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lettuce.core.RedisClient;
import io.lettuce.core.api.sync.RedisCommands;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The commands that the cards code-release and code-renew discuss in place of their scripts. */
class CardCommandsIT {
    @AutoClose final Redis redis = new Redis();

    @Test
    void watchReleasesOnlyItsOwnLock() {
        assertTrue(set("NX", "A"));
        assertFalse(set("NX", "B"));
        assertFalse(release("B", () -> {}));
        assertTrue(release("A", () -> {}));
        assertFalse(redis.has("key"));
    }

    @Test
    void watchSparesALockThatChangedHandsAfterTheGet() {
        assertTrue(set("NX", "A"));
        assertFalse(release("A", () -> {
            redis.expire("key");
            assertTrue(set("NX", "B"));
        }));
        assertEquals("B", redis.send("GET", "key"));
    }

    @Test
    void renewalWithXxOverwritesAnotherOwner() {
        assertTrue(set("NX", "B"));
        assertTrue(set("XX", "A"));
        assertEquals("A", redis.send("GET", "key"));
    }

    private boolean set(String condition, String owner) {
        String command = Printed.inline("interview", "SET key owner " + condition + " PX 30000");
        return redis.send(command.replace("owner", owner).split(" ")).equals("OK");
    }

    private boolean release(String owner, Runnable afterGet) {
        try (var client = RedisClient.create(redis.url())) {
            RedisCommands<String, String> commands = client.connect().sync();
            commands.watch("key");
            if (!owner.equals(commands.get("key"))) {
                commands.unwatch();
                return false;
            }
            afterGet.run();
            commands.multi();
            commands.del("key");
            return !commands.exec().wasDiscarded();
        }
    }
}
