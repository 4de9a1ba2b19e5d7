import java.util.List;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.params.SetParams;

/** Jedis with its pool and its default timeouts. */
final class OnJedis implements Store {
  private final RedisClient redis;

  OnJedis(int port) {
    redis = RedisClient.create("127.0.0.1", port);
  }

  @Override
  public boolean setnx(String key, String value) {
    return redis.set(key, value, SetParams.setParams().nx()) != null;
  }

  @Override
  public boolean setnx(String key, String value, long ttlMs) {
    return redis.set(key, value, SetParams.setParams().nx().px(ttlMs)) != null;
  }

  @Override
  public boolean pexpire(String key, long ttlMs) {
    return redis.pexpire(key, ttlMs) == 1;
  }

  @Override
  public String get(String key) {
    return redis.get(key);
  }

  @Override
  public String getset(String key, String value) {
    return redis.setGet(key, value);
  }

  @Override
  public void delete(String key) {
    redis.del(key);
  }

  @Override
  public void eval(String script, String key, String... args) {
    redis.eval(script, List.of(key), List.of(args));
  }

  @Override
  public void close() {
    redis.close();
  }
}
