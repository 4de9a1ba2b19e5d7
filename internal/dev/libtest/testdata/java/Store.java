/** What the planted lock asks of Redis. */
interface Store {
  boolean setnx(String key, String value);

  boolean setnx(String key, String value, long ttlMs);

  boolean pexpire(String key, long ttlMs);

  String get(String key);

  String getset(String key, String value);

  void delete(String key);

  void eval(String script, String key, String... args);

  void close();
}
