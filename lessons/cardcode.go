package lessons

import "fmt"

// cardScripts are the scripts of impl/plain/onredis, laid out for a narrow screen. A test
// holds them equal.
var cardScripts = map[string]string{
	"release.lua": `-- EVAL script 1 key owner
if redis.call("GET", KEYS[1]) == ARGV[1] then
  return redis.call("DEL", KEYS[1])
end
return 0`,
	"renew.lua": `-- EVAL script 1 key owner 30000
if redis.call("GET", KEYS[1]) == ARGV[1] then
  return redis.call("PEXPIRE", KEYS[1], ARGV[2])
end
return 0`,
}

// cardFunctions are the cards' Go, laid out for a narrow screen. A test holds each equal to a copy
// that is compiled and run.
var cardFunctions = map[string]string{
	"with-lock.go": `func withLock(ctx context.Context, locks *redislock.Client, id string,
  work func(context.Context) error) error {
  const ttl = 30 * time.Second
  ctx, cancel := context.WithTimeout(ctx, ttl-5*time.Second)
  defer cancel()
  pause := redislock.LinearBackoff(100 * time.Millisecond)
  lock, err := locks.Obtain(ctx, "lock:order:"+id, ttl,
    &redislock.Options{RetryStrategy: redislock.LimitRetry(pause, 30)})
  if err != nil {
    return err
  }
  defer func() {
    if err := lock.Release(context.WithoutCancel(ctx)); err != nil {
      slog.Error("unlocking", "order", id, "err", err)
    }
  }()
  return work(ctx)
}`,
	"zookeeper-loop.go": `func lock(conn *zk.Conn, dir string) (node string, err error) {
  node, err = conn.Create(dir+"/lock-", nil,
    zk.FlagEphemeralSequential, zk.WorldACL(zk.PermAll))
  if err != nil {
    return "", err
  }
  for {
    queue, _, err := conn.Children(dir)
    if err != nil {
      return "", err
    }
    slices.Sort(queue)
    place := slices.Index(queue, path.Base(node))
    if place < 0 {
      return "", errors.New("our node is gone")
    } else if place == 0 {
      return node, nil
    }
    _, _, changed, err := conn.GetW(dir + "/" + queue[place-1])
    if err == nil {
      <-changed
    } else if err != zk.ErrNoNode {
      return "", err
    }
  }
}`,
}

// cardCode returns a Lua script, a Go function or a Java snippet as a block of Markdown.
func cardCode(name string) (string, error) {
	if script, ok := cardScripts[name]; ok {
		return "```lua\n" + script + "\n```", nil
	}
	if function, ok := cardFunctions[name]; ok {
		return "```go\n" + function + "\n```", nil
	}
	if snippet, ok := JavaSnippet(name); ok {
		return "```java\n" + snippet + "\n```", nil
	}
	return "", fmt.Errorf("%q is neither a script, a Go function nor a Java snippet", name)
}
