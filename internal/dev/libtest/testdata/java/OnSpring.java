import java.time.Duration;
import java.util.List;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;

/** Spring Data Redis on Lettuce, with a time limit of 1 s for a command. */
final class OnSpring implements Store {
  private final LettuceConnectionFactory factory;
  private final StringRedisTemplate redis;

  OnSpring(int port) {
    factory = new LettuceConnectionFactory(new RedisStandaloneConfiguration("127.0.0.1", port),
        LettuceClientConfiguration.builder().commandTimeout(Duration.ofSeconds(1)).build());
    factory.start();
    redis = new StringRedisTemplate(factory);
  }

  @Override
  public boolean setnx(String key, String value) {
    return redis.opsForValue().setIfAbsent(key, value);
  }

  @Override
  public boolean setnx(String key, String value, long ttlMs) {
    return redis.opsForValue().setIfAbsent(key, value, Duration.ofMillis(ttlMs));
  }

  @Override
  public boolean pexpire(String key, long ttlMs) {
    return redis.expire(key, Duration.ofMillis(ttlMs));
  }

  @Override
  public String get(String key) {
    return redis.opsForValue().get(key);
  }

  @Override
  public String getset(String key, String value) {
    return redis.opsForValue().getAndSet(key, value);
  }

  @Override
  public void delete(String key) {
    redis.delete(key);
  }

  @Override
  public void eval(String script, String key, String... args) {
    redis.execute(RedisScript.of(script, Long.class), List.of(key), (Object[]) args);
  }

  @Override
  public void close() {
    factory.destroy();
  }
}
