package syllabus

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
  ctx, cancel := context.WithTimeout(ctx, 25*time.Second)
  defer cancel()
  pause := redislock.LinearBackoff(100 * time.Millisecond)
  lock, err := locks.Obtain(ctx, "lock:order:"+id, 30*time.Second,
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
	"zookeeper-loop.go": `func awaitTurn(conn *zk.Conn, dir, node string) error {
  for {
    queue, _, err := conn.Children(dir)
    slices.Sort(queue)
    i := slices.Index(queue, path.Base(node))
    if err != nil || i < 0 {
      return cmp.Or(err, zk.ErrNoNode)
    } else if i == 0 {
      return nil
    }
    if _, _, gone, err := conn.GetW(dir + "/" + queue[i-1]); err == nil {
      <-gone
    } else if err != zk.ErrNoNode {
      return err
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
