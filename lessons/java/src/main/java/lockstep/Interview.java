package lockstep;

import static java.util.Comparator.comparing;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;

/** The Java that an interviewer may ask for: work under a lock, and ZooKeeper's recipe. */
abstract class Interview {
    RedissonClient redisson;
    ZooKeeper zk;

    abstract void process(long id);

    void tryFinally(long id) throws InterruptedException {
        // @start region="try-finally"
        RLock lock = redisson.getLock("lock:order:" + id);
        // Wait 3 s. No leaseTime, so the watchdog renews.
        if (!lock.tryLock(3, SECONDS)) {
            throw new BusyException();
        }
        try {
            process(id);
        } finally {
            lock.unlock();
        }
        // @end
    }

    String lock(String dir) throws Exception {
        // @start region="zookeeper/02 loop"
        String path = zk.create( // an interrupt can leak it
            dir + "/lock-", new byte[0], Ids.OPEN_ACL_UNSAFE,
            CreateMode.EPHEMERAL_SEQUENTIAL);
        String name = path.substring(dir.length() + 1);
        try {
            // list again: the one ahead may have given up
            while (true) {
                List<String> queue = zk.getChildren(dir, false);
                queue.sort(comparing(
                    n -> n.substring(n.length() - 10)));
                int place = queue.indexOf(name);
                if (place < 0) throw new LockLostException();
                // delete it to unlock
                if (place == 0) return path;
                String ahead = dir + "/" + queue.get(place - 1);
                CountDownLatch gone = new CountDownLatch(1);
                if (zk.exists(ahead, e -> gone.countDown())
                    != null) gone.await();
            }
        } catch (Exception e) {
            // our node would block everybody behind
            // our session may outlive an outage
            deleteWithRetries(zk, path);
            throw e;
        }
        // @end
    }

    /** Deletes a node in the background, and tries again after each lost connection. */
    static void deleteWithRetries(ZooKeeper zk, String path) {
        zk.delete(path, -1, (code, node, context) -> {
            if (Code.get(code) == Code.CONNECTIONLOSS) deleteWithRetries(zk, path);
        }, null);
    }
}
