package lockstep;

import static java.util.concurrent.TimeUnit.SECONDS;
import static lockstep.Threads.background;
import static lockstep.Threads.eventually;
import static lockstep.Threads.unchecked;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreMutex;
import org.apache.curator.framework.recipes.locks.PredicateResults;
import org.apache.curator.framework.recipes.locks.StandardLockInternalsDriver;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** zookeeper/02, and what the lessons say about Curator's mutex. */
class HerdIT {
    private static final String DIR = "/lock";

    @AutoClose final Zoo zoo = new Zoo();
    final CuratorFramework curator = zoo.curator();
    final Herd herd = new Herd(curator, DIR);

    @Test
    void mistakeHasAllWaitersWatchOneNode() throws Exception {
        curator.create().forPath(DIR);
        String holder = enqueue(Zoo.handleOf(curator));
        var waiters = new ArrayList<Future<?>>();
        for (int i = 0; i < 4; i++) {
            ZooKeeper zk = Zoo.handleOf(zoo.curator());
            String mine = enqueue(zk);
            waiters.add(background(() -> {
                Herd.mistake(zk, DIR, mine.substring(DIR.length() + 1));
                zk.delete(mine, -1);
                return null;
            }));
        }
        zoo.awaitWatchers(DIR, 4);
        assertEquals(List.of(4), zoo.watchers(DIR));
        curator.delete().forPath(holder);
        for (var waiter : waiters) waiter.get();
    }

    @Test
    void cureHasOneWatcherOnEachNode() throws Exception {
        var waiters = new ArrayList<Future<?>>();
        herd.run(() -> {
            for (int i = 0; i < 4; i++) {
                waiters.add(background(() -> {
                    new Herd(zoo.curator(), DIR).run(() -> {});
                    return null;
                }));
            }
            zoo.awaitWatchers(DIR, 4);
            assertEquals(List.of(1, 1, 1, 1), zoo.watchers(DIR));
        });
        for (var waiter : waiters) waiter.get();
    }

    @Test
    void releaseWakesAllThreadsThatShareAMutex() throws Exception {
        Set<Thread> looked = ConcurrentHashMap.newKeySet();
        var shared = new InterProcessMutex(zoo.curator(), DIR, new StandardLockInternalsDriver() {
            @Override
            public PredicateResults getsTheLock(CuratorFramework client, List<String> queue, String node, int leases)
                    throws Exception {
                looked.add(Thread.currentThread());
                return super.getsTheLock(client, queue, node, leases);
            }
        });
        herd.run(() -> {
            for (int i = 0; i < 4; i++) background(() -> shared.acquire(120, SECONDS));
            zoo.awaitWatchers(DIR, 4);
            looked.clear();
        });
        eventually("all four look again after one release", () -> looked.size() == 4);
        looked.forEach(Thread::interrupt);
    }

    @Test
    void cureReentersButASecondMutexDoesNot() throws Exception {
        herd.run(() -> assertDoesNotThrow(() -> herd.run(() -> {
            assertEquals(1, unchecked(herd.lock::getParticipantNodes).size());
            assertFalse(unchecked(() -> new InterProcessMutex(curator, DIR).acquire(1, SECONDS)));
        })));
    }

    @Test
    void cureReleasesWhenInterrupted() throws Exception {
        herd.run(Thread.currentThread()::interrupt);
        assertTrue(Thread.interrupted());
        assertTrue(new InterProcessMutex(zoo.curator(), DIR).acquire(10, SECONDS));
    }

    @Test
    void mutexDoesNotNoticeAnExpiredSession() throws Exception {
        herd.run(() -> {
            loseTheLock();
            assertTrue(herd.lock.isAcquiredInThisProcess());
        });
    }

    @Test
    void listenerStopsTheWorkAfterAnExpiredSession() {
        assertThrows(LockLostException.class,
            () -> herd.runSteps(List.of(this::loseTheLock, () -> fail("worked on"))));
    }

    @Test
    void listenerIgnoresADisconnectThatEndedBeforeTheGrant() throws Exception {
        var holder = new InterProcessMutex(zoo.curator(), DIR);
        holder.acquire();
        var steps = new AtomicInteger();
        Future<?> waiter = background(() -> {
            herd.runSteps(List.of(steps::incrementAndGet));
            return null;
        });
        zoo.awaitWatchers(DIR, 1);
        awaitState(ConnectionState.RECONNECTED, () -> zoo.disconnect(curator));
        holder.release();
        waiter.get();
        assertEquals(1, steps.get());
    }

    @Test
    void listenerStopsTheWorkAfterADisconnectSinceTheGrant() {
        Runnable outage = () -> awaitState(ConnectionState.RECONNECTED, () -> zoo.disconnect(curator));
        assertThrows(LockLostException.class, () -> herd.runSteps(List.of(outage, () -> fail("worked on"))));
    }

    /** Re-entry asks no server, so it stages a disconnect between the grant and addListener. */
    @Test
    void listenerStartsNoWorkDuringADisconnectThatItMissed() throws Exception {
        herd.run(() -> {
            awaitState(ConnectionState.SUSPENDED, zoo::stop);
            try {
                assertThrows(LockLostException.class, () -> herd.runSteps(List.of(() -> fail("worked"))));
            } finally {
                zoo.start();
            }
        });
    }

    @Test
    void listenerLeavesHealthyWorkAlone() throws Exception {
        var steps = new AtomicInteger();
        herd.runSteps(List.of(steps::incrementAndGet, steps::incrementAndGet));
        assertEquals(2, steps.get());
    }

    @Test
    void semaphoreMutexIsNotReentrant() throws Exception {
        var mutex = new InterProcessSemaphoreMutex(curator, DIR);
        mutex.acquire();
        assertFalse(mutex.acquire(1, SECONDS));
    }

    /** Ends the session, and returns once another client has the lock and this one has reconnected. */
    private void loseTheLock() {
        awaitState(ConnectionState.RECONNECTED, () -> zoo.expire(curator));
        assertTrue(unchecked(() -> new InterProcessMutex(zoo.curator(), DIR).acquire(10, SECONDS)));
    }

    private void awaitState(ConnectionState wanted, Runnable cause) {
        var reached = new CountDownLatch(1);
        curator.getConnectionStateListenable().addListener((client, state) -> {
            if (state == wanted) reached.countDown();
        });
        cause.run();
        assertTrue(unchecked(() -> reached.await(30, SECONDS)));
    }

    private static String enqueue(ZooKeeper zk) throws Exception {
        return zk.create(DIR + "/lock-", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
    }
}
