import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.Scanner;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;

/** A driver with a hand-written Redis lock. Its arguments are "spring" or "jedis", and a mistake or "none". */
public class Planted {
  static final String IF_OWNER = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end return ";
  static final String RENEW = IF_OWNER + "redis.call('PEXPIRE', KEYS[1], ARGV[2])";
  static final String FREE = IF_OWNER + "redis.call('DEL', KEYS[1])";
  static final long POLL_MS = 500;

  static String mistake;
  static boolean spring;
  static Store store;
  static ScheduledExecutorService timer;
  static Future<?> watchdog;
  static long ttlMs;
  static String key;
  static String owner;

  public static void main(String[] args) throws InterruptedException {
    spring = args[0].equals("spring");
    mistake = args[1];
    System.out.println("ready 1");
    for (Scanner in = new Scanner(System.in); in.hasNextLine(); ) {
      try {
        System.out.println(serve(in.nextLine().split(" ")) ? "ok" : "no");
      } catch (RuntimeException e) {
        System.out.println("error " + e.toString().replace('\n', ' '));
      }
    }
    System.exit(0);
  }

  static boolean serve(String[] words) throws InterruptedException {
    switch (words[0]) {
      case "open" -> {
        int port = Integer.parseInt(words[1]);
        store = spring ? new OnSpring(port) : new OnJedis(port);
        timer = Executors.newSingleThreadScheduledExecutor();
        ttlMs = Long.parseLong(words[2]);
      }
      case "acquire" -> {
        return acquire(words[1], Long.parseLong(words[2]));
      }
      case "release" -> release();
      case "close" -> {
        timer.shutdownNow();
        store.close();
      }
      default -> throw new IllegalArgumentException(words[0]);
    }
    return true;
  }

  static boolean acquire(String name, long waitMs) throws InterruptedException {
    key = "lock:" + name;
    owner = UUID.randomUUID().toString();
    for (long retries = waitMs / POLL_MS; !take(); retries--) {
      if (retries == 0) {
        return false;
      }
      Thread.sleep(POLL_MS);
    }
    watchdog = timer.scheduleWithFixedDelay(Planted::renew, ttlMs / 3, ttlMs / 3, MILLISECONDS);
    return true;
  }

  static boolean take() {
    if (mistake.equals("getset")) {
      long now = System.currentTimeMillis();
      String mine = Long.toString(now + ttlMs); // the value is the end of the lease
      if (store.setnx(key, mine)) {
        return true;
      }
      String end = store.get(key);
      return end != null && Long.parseLong(end) < now && end.equals(store.getset(key, mine));
    }
    if (mistake.equals("setnx-expire")) {
      return store.setnx(key, owner) && store.pexpire(key, ttlMs);
    }
    return store.setnx(key, owner, ttlMs);
  }

  static void renew() {
    try {
      if (mistake.equals("unstopped-watchdog") || mistake.equals("plain-pexpire")) {
        store.pexpire(key, ttlMs);
      } else {
        store.eval(RENEW, key, owner, Long.toString(ttlMs));
      }
    } catch (RuntimeException e) {
      System.err.println(e); // the next renewal may still be in time
      if (mistake.equals("dying-watchdog")) {
        throw e; // which cancels all further runs
      }
    }
  }

  static void release() {
    if (!mistake.equals("unstopped-watchdog")) {
      watchdog.cancel(false);
    }
    switch (mistake) {
      case "plain-delete", "getset" -> store.delete(key);
      case "get-then-delete" -> {
        if (owner.equals(store.get(key))) {
          store.delete(key);
        }
      }
      default -> store.eval(FREE, key, owner);
    }
  }
}
