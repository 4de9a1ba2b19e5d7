package lockstep;

import static lockstep.Threads.background;
import static lockstep.Threads.eventually;
import static lockstep.Threads.once;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.ConnectionLossException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The advice of the card code-zookeeper. Each test starts with a held lock. */
class TimedZooKeeperLockIT {
    private static final String DIR = "/lock";
    private static final Duration WAIT = Duration.ofSeconds(30);

    final Zoo zoo = new Zoo();
    Client zk;
    TimedZooKeeperLock lock;
    String holder;

    @BeforeEach
    void hold() throws Exception {
        zoo.curator().create().forPath(DIR);
        zk = new Client();
        lock = new TimedZooKeeperLock(zk, DIR);
        holder = lock.lock(WAIT);
    }

    @AfterEach
    void stop() throws Exception {
        zk.close();
        zoo.close();
    }

    @Test
    void grantsInOrderOfArrivalWhateverTheIds() throws Exception {
        var waiters = new ArrayList<Future<String>>();
        for (int i = 1; i <= 10; i++) {
            waiters.add(background(() -> lock.lock(WAIT)));
            zoo.awaitWatchers(DIR, i);
        }
        while (!waiters.isEmpty()) {
            assertTrue(waiters.stream().noneMatch(Future::isDone), "two holders");
            zk.delete(holder, -1);
            holder = waiters.remove(0).get();
        }
    }

    @Test
    void timeoutLeavesTheQueue() throws Exception {
        assertThrows(BusyException.class, () -> lock.lock(Duration.ofMillis(100)));
        awaitOnlyTheHolder();
    }

    @Test
    void interruptedCreateLeavesTheQueue() throws Exception {
        Thread.currentThread().interrupt();
        assertThrows(InterruptedException.class, () -> lock.lock(WAIT));
        awaitOnlyTheHolder();
    }

    @Test
    void createWithoutAReplyLeavesTheQueueAfterTheOutage() throws Exception {
        zk.losesReply = true;
        assertThrows(ConnectionLossException.class, () -> lock.lock(WAIT));
        // Requests fail in order, so the first attempt to leave has failed too.
        assertThrows(ConnectionLossException.class, () -> zk.exists(DIR, false));
        zoo.start();
        awaitOnlyTheHolder();
    }

    @Test
    void predecessorThatIsGoneLeavesNoWatch() throws Exception {
        zk.afterList = once(() -> assertDoesNotThrow(() -> zk.delete(holder, -1)));
        lock.lock(WAIT);
        assertEquals(List.of(), zoo.watchers(DIR));
        zk.exists(holder, event -> {});
        assertEquals(List.of(1), zoo.watchers(DIR), "exists does leave one");
    }

    private void awaitOnlyTheHolder() throws Exception {
        ZooKeeper observer = Zoo.handleOf(zoo.curator());
        eventually("two nodes were created and one deleted", () -> observer.exists(DIR, false).getCversion() == 3);
        assertEquals(List.of(holder.substring(DIR.length() + 1)), observer.getChildren(DIR, false));
    }

    /** The real client, with hooks between a request and its reply. */
    @SuppressWarnings("try") // ZooKeeper.close throws InterruptedException
    private final class Client extends ZooKeeper {
        boolean losesReply;
        Runnable afterList = () -> {};

        Client() throws IOException {
            super(zoo.address(), 40_000, event -> {});
        }

        @Override
        public String create(String path, byte[] data, List<ACL> acl, CreateMode mode)
                throws KeeperException, InterruptedException {
            String created = super.create(path, data, acl, mode);
            if (!losesReply) return created;
            zoo.stop();
            throw new ConnectionLossException();
        }

        @Override
        public List<String> getChildren(String path, boolean watch) throws KeeperException, InterruptedException {
            List<String> names = super.getChildren(path, watch);
            afterList.run();
            return names;
        }
    }
}
