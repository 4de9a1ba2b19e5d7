package lockstep;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.state.ConnectionStateListener;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

final class Herd {
    private static final Logger log = LoggerFactory.getLogger(Herd.class);

    private final CuratorFramework curator;

    Herd(CuratorFramework curator, String dir) {
        this.curator = curator;
        this.lock = new InterProcessMutex(curator, dir);
    }

    static void mistake(ZooKeeper zk, String dir, String mine)
            throws KeeperException, InterruptedException {
        // @start region="zookeeper/02 mistake"
        while (true) {
            List<String> queue = zk.getChildren(dir, false);
            String first = Collections.min(queue);
            if (first.equals(mine)) return;
            var gone = new CountDownLatch(1);
            Watcher wake = event -> gone.countDown();
            if (zk.exists(dir + "/" + first, wake) != null) {
                gone.await(); // with every other waiter
            }
        }
        // @end
    }

    // @start region="zookeeper/02 cure"
    final InterProcessMutex lock; // one for all calls

    void run(Runnable work) throws Exception {
        if (!lock.acquire(30, SECONDS)) {
            throw new BusyException();
        }
        try {
            work.run();
        } finally {
            releaseOrLog(); // a release() that never throws
        }
    }
    // @end

    // @start region="zookeeper/02 listener"
    void runSteps(List<Runnable> steps) throws Exception {
        var lost = new AtomicBoolean();
        ConnectionStateListener listener = (c, state) -> {
            if (!state.isConnected()) lost.set(true);
        };
        var states = curator.getConnectionStateListenable();
        var zk = curator.getZookeeperClient();
        try {
            run(() -> { // listen only after the grant
                states.addListener(listener);
                for (Runnable step : steps) {
                    if (lost.get() || !zk.isConnected()) {
                        throw new LockLostException();
                    }
                    step.run();
                }
            });
        } finally {
            states.removeListener(listener);
        }
    }
    // @end

    private void releaseOrLog() {
        try {
            lock.release();
        } catch (InterruptedException e) { // Curator still deletes the node
            Thread.currentThread().interrupt();
        } catch (Exception e) {
            log.error("release", e);
        }
    }
}
