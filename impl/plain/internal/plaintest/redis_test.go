package plaintest

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/embedded/redisd"
	"github.com/lockstep-sim/lockstep/impl/plain/onredis"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

func embeddedRedis(t *testing.T) server {
	s := redisd.InMemory()
	t.Cleanup(s.Close)
	return redisServer(t, *s.Options())
}

func realRedis(t *testing.T) server {
	return redisServer(t, redis.Options{Addr: realserver.Redis(t).Addr(), ContextTimeoutEnabled: true})
}

func redisServer(t *testing.T, options redis.Options) server {
	open := func() *redis.Client {
		c := redis.NewClient(new(options))
		t.Cleanup(func() { c.Close() })
		must(t, c.Ping(t.Context()).Err()) // keeps the handshake out of recordings
		return c
	}
	admin := open()
	return server{
		connect: func(file string, w *wire) client {
			c := open()
			if w != nil {
				c.AddHook(redisHook{w})
			}
			return func(s settings) do {
				return onredisFile(file, onredis.Lock{Redis: c, Key: s.Key, TTL: s.TTL, Wait: s.Wait, Poll: s.Poll})
			}
		},
		remove: func(key string) error { return admin.Del(t.Context(), key).Err() },
	}
}

// redisHook sends commands through a wire.
type redisHook struct{ *wire }

func (h redisHook) ProcessHook(next redis.ProcessHook) redis.ProcessHook {
	return func(ctx context.Context, cmd redis.Cmder) (err error) {
		if _, ok := ctx.Deadline(); !ok { // the wire replaces the socket, so it needs the ReadTimeout too
			var cancel context.CancelFunc
			ctx, cancel = context.WithTimeout(ctx, storyTTL/3)
			defer cancel()
		}
		args := cmd.Args()
		name, args := strings.ToUpper(cmd.Name()), args[1:]
		if name == "EVAL" { // a script's first comment has its name; the number of keys follows it
			name, _, _ = strings.Cut(strings.TrimPrefix(args[0].(string), "-- "), ":")
			args = args[2:]
		}
		gaveUp := h.exchange(ctx, name+" "+h.words(args...), func() string {
			if err = next(ctx, cmd); err == redis.Nil {
				return "(nil)"
			}
			switch cmd := cmd.(type) {
			case *redis.Cmd:
				return h.words(cmd.Val())
			case *redis.StringCmd:
				return h.words(cmd.Val())
			}
			return fmt.Sprint(cmd.(*redis.IntCmd).Val())
		})
		return cmp.Or(gaveUp, err)
	}
}

func (redisHook) DialHook(next redis.DialHook) redis.DialHook { return next }

func (redisHook) ProcessPipelineHook(next redis.ProcessPipelineHook) redis.ProcessPipelineHook {
	return next
}
