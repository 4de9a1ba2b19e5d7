import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.Scanner;
import java.util.concurrent.TimeUnit;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.BaseConfig;
import org.redisson.config.Config;
import org.redisson.config.DelayStrategy;

/** A driver for Redisson's RLock, with its own lease of 30 s; docs/drivers.md has the protocol. */
public class RedissonDriver {
  static RedissonClient client;
  static RLock lock;

  public static void main(String[] args) {
    System.out.println("ready 1 lease nested sentinels");
    for (Scanner in = new Scanner(System.in); in.hasNextLine(); ) {
      try {
        System.out.println(serve(in.nextLine().split(" ")) ? "ok" : "no");
      } catch (Exception e) {
        System.out.println("error " + e.toString().replace('\n', ' '));
      }
    }
    System.exit(0);
  }

  static boolean serve(String[] words) throws InterruptedException {
    switch (words[0]) {
      case "open" -> client = Redisson.create(config(words));
      case "acquire" -> { // NAME WAIT_MS [LEASE_MS]
        lock = client.getLock(words[1]);
        long lease = words.length > 3 ? Long.parseLong(words[3]) : -1; // -1 starts the watchdog
        return lock.tryLock(Long.parseLong(words[2]), lease, TimeUnit.MILLISECONDS);
      }
      case "release" -> lock.unlock();
      case "close" -> client.shutdown();
      default -> throw new IllegalArgumentException(words[0]);
    }
    return true;
  }

  /** Reads "open PORT TTL_MS SEED [SENTINEL...]". Fewer threads and connections make it faster. */
  static Config config(String[] words) {
    Config config = new Config().setThreads(1).setNettyThreads(1);
    BaseConfig<?> servers;
    if (words.length == 4) {
      servers = config.useSingleServer().setAddress("redis://127.0.0.1:" + words[1]).setConnectionMinimumIdleSize(1);
    } else {
      servers = config.useSentinelServers().setMasterName("mymaster")
          .addSentinelAddress(Arrays.stream(words).skip(4).map(s -> "redis://" + s).toArray(String[]::new))
          .setMasterConnectionMinimumIdleSize(1).setSlaveConnectionMinimumIdleSize(1);
    }
    Random random = new Random(Long.parseLong(words[3]));
    servers.setRetryDelay(jitter(random, 1000, 2000));
    servers.setReconnectionDelay(jitter(random, 100, 10_000));
    return config;
  }

  /** Returns Redisson's default delays in a form that takes a seed, so that a story repeats. */
  static DelayStrategy jitter(Random random, long baseMs, long maxMs) {
    return attempt -> {
      long half = Math.min(baseMs << Math.min(attempt, 20), maxMs) / 2;
      return Duration.ofMillis(half + random.nextLong(half + 1));
    };
  }
}
