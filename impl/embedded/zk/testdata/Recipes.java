import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.*;
import java.util.concurrent.*;
import java.util.function.Function;
import org.apache.curator.framework.*;
import org.apache.curator.framework.recipes.barriers.*;
import org.apache.curator.framework.recipes.cache.*;
import org.apache.curator.framework.recipes.leader.*;
import org.apache.curator.framework.recipes.locks.*;
import org.apache.curator.retry.RetryOneTime;

/** Checks Curator's recipes on the server at args[0] and prints the name of each that passes. */
public class Recipes {
    static final int PATIENCE_S = 60; // for something that must happen
    static final int GLANCE_MS = 50; // for something that must not
    static String address;
    static CuratorFramework a, b, c;

    interface Step { void run() throws Exception; }

    public static void main(String[] args) {
        address = args[0];
        run("connect", () -> { a = connect(); b = connect(); c = connect(); });
        run("mutex", () -> exclusive(z -> new InterProcessMutex(z, "/mutex/deep")));
        run("semaphore-mutex", () -> exclusive(z -> new InterProcessSemaphoreMutex(z, "/single")));
        run("session-end", Recipes::sessionEnd);
        run("read-write", Recipes::readWrite);
        run("semaphore", Recipes::semaphore);
        run("multi-lock", Recipes::multiLock);
        run("leader-latch", Recipes::leaderLatch);
        run("leader-selector", Recipes::leaderSelector);
        run("barrier", Recipes::barrier);
        run("double-barrier", Recipes::doubleBarrier);
        run("cache", Recipes::cache);
        System.exit(0);
    }

    static void exclusive(Function<CuratorFramework, InterProcessLock> lock) throws Exception {
        var held = lock.apply(a);
        held.acquire();
        handOver(lock.apply(b), held::release);
    }

    static void sessionEnd() throws Exception {
        var holder = connect();
        new InterProcessMutex(holder, "/end").acquire();
        handOver(new InterProcessMutex(b, "/end"), holder::close);
    }

    static void readWrite() throws Exception {
        var first = new InterProcessReadWriteLock(a, "/rw").readLock();
        var second = new InterProcessReadWriteLock(b, "/rw").readLock();
        var writer = new InterProcessReadWriteLock(c, "/rw").writeLock();
        first.acquire();
        second.acquire();
        handOver(writer, first::release, second::release);
        writer.acquire();
        handOver(first, writer::release);
    }

    static void semaphore() throws Exception {
        var lease = new InterProcessSemaphoreV2(a, "/semaphore", 2).acquire();
        new InterProcessSemaphoreV2(b, "/semaphore", 2).acquire();
        var third = new InterProcessSemaphoreV2(c, "/semaphore", 2);
        check(third.acquire(GLANCE_MS, MILLISECONDS) == null, "three leases out of two");
        blockedUntil(third::acquire, lease::close);
    }

    static void multiLock() throws Exception {
        var both = new InterProcessMultiLock(a, List.of("/multi/1", "/multi/2"));
        var first = new InterProcessMutex(b, "/multi/1");
        var second = new InterProcessMutex(b, "/multi/2");
        second.acquire();
        refused(both);
        first.acquire(); // the failed attempt gave it back
        handOver(both, first::release, second::release);
        both.acquire();
        refused(first);
        handOver(second, both::release);
    }

    static void leaderLatch() throws Exception {
        var first = new LeaderLatch(a, "/latch", "a");
        var second = new LeaderLatch(b, "/latch", "b");
        first.start();
        first.await();
        second.start();
        check(second.getLeader().getId().equals("a"), "a does not lead");
        blockedUntil(second::await, first::close);
        check(second.getLeader().getId().equals("b"), "b does not lead");
    }

    static void leaderSelector() throws Exception {
        var resign = new CountDownLatch(1);
        lead(a, resign);
        blockedUntil(() -> lead(b, resign), resign::countDown);
    }

    /** Returns once client leads. It leads until resign opens. */
    static void lead(CuratorFramework client, CountDownLatch resign) throws Exception {
        var elected = new CountDownLatch(1);
        new LeaderSelector(client, "/selector", new LeaderSelectorListenerAdapter() {
            public void takeLeadership(CuratorFramework unused) throws Exception {
                elected.countDown();
                resign.await();
            }
        }).start();
        elected.await();
    }

    static void barrier() throws Exception {
        var gate = new DistributedBarrier(a, "/barrier/gate");
        gate.setBarrier();
        blockedUntil(new DistributedBarrier(b, "/barrier/gate")::waitOnBarrier, gate::removeBarrier);
    }

    static void doubleBarrier() throws Exception {
        var first = new DistributedDoubleBarrier(a, "/double", 2);
        var second = new DistributedDoubleBarrier(b, "/double", 2);
        blockedUntil(first::enter, second::enter);
        blockedUntil(first::leave, second::leave);
    }

    /** The cache relies on a recursive watch. */
    static void cache() throws Exception {
        var events = new LinkedBlockingQueue<String>();
        var cache = CuratorCache.build(a, "/cache");
        cache.listenable().addListener(CuratorCacheListener.builder()
            .forInitialized(() -> events.add("ready")).forCreates(node -> events.add(node.getPath())).build());
        cache.start();
        check(events.take().equals("ready"), "the cache did not start empty");
        for (var path : List.of("/cache", "/cache/x", "/cache/x/y")) {
            b.create().forPath(path);
            check(events.take().equals(path), "the cache missed " + path);
        }
    }

    /** Checks that lock is refused, and that a waiter gets it only after all releases. */
    static void handOver(InterProcessLock lock, Step... releases) throws Exception {
        refused(lock);
        blockedUntil(() -> { lock.acquire(); lock.release(); }, releases);
    }

    static void refused(InterProcessLock lock) throws Exception {
        check(!lock.acquire(0, MILLISECONDS), "a held lock was granted");
    }

    /** Checks that waiter blocks before each of the steps and returns after the last. */
    static void blockedUntil(Step waiter, Step... steps) throws Exception {
        var waiting = start(waiter);
        for (var step : steps) {
            try {
                waiting.get(GLANCE_MS, MILLISECONDS);
                throw new AssertionError("the waiter did not wait");
            } catch (TimeoutException expected) {
                step.run();
            }
        }
        waiting.get();
    }

    static Future<Void> start(Step step) {
        var task = new FutureTask<Void>(() -> { step.run(); return null; });
        new Thread(task).start();
        return task;
    }

    static void check(boolean ok, String problem) {
        if (!ok) throw new AssertionError(problem);
    }

    static CuratorFramework connect() throws Exception {
        var client = CuratorFrameworkFactory.newClient(address, new RetryOneTime(1));
        client.start();
        client.blockUntilConnected();
        return client;
    }

    static void run(String name, Step recipe) {
        try {
            start(recipe).get(PATIENCE_S, SECONDS);
            System.out.println(name);
        } catch (Exception e) {
            new AssertionError(name, e).printStackTrace();
            System.exit(1);
        }
    }
}
