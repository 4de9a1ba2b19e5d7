package stage

import (
	"context"
	"regexp"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl"
	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/textbook/onredis"
	"github.com/lockstep-sim/lockstep/sim/internal/memo"
	"github.com/lockstep-sim/lockstep/sim/store/redisstore"
)

func textbookRedis(file string, as func(onredis.Locker) lock.Locker) builder {
	out := on(inRedis, func(b *redisBackend, c *Client) (lock.Locker, error) {
		cfg, client := b.x.cfg, b.client(c)
		if limit := cfg.redis.RequestTimeout; limit > 0 {
			client.AddHook(requestTimeout{c.clk, limit})
		}
		return cfg.renewal(as(onredis.Locker{
			Client: client, TTL: cfg.ttl, Poll: cfg.poll, Fencing: cfg.redis.Fencing, Clock: c.clk, Owners: c.newOwner,
		})), nil
	})
	out.luaIn = "impl/textbook/" + file
	return out
}

// requestTimeout is a Redis client's ReadTimeout in virtual time.
type requestTimeout struct {
	clk   clock.Clock
	limit time.Duration
}

// ProcessHook implements redis.Hook.
func (h requestTimeout) ProcessHook(next redis.ProcessHook) redis.ProcessHook {
	return func(ctx context.Context, cmd redis.Cmder) error {
		ctx, cancel := h.clk.WithTimeout(ctx, h.limit)
		defer cancel()
		return next(ctx, cmd)
	}
}

// DialHook implements redis.Hook.
func (requestTimeout) DialHook(next redis.DialHook) redis.DialHook { return next }

// ProcessPipelineHook implements redis.Hook.
func (requestTimeout) ProcessPipelineHook(next redis.ProcessPipelineHook) redis.ProcessPipelineHook {
	return next
}

// inlineScript matches a script in Go code whose first line is a comment with its name.
var inlineScript = regexp.MustCompile("`(-- (\\w+\\.lua)[^`]*)`")

// inlineScripts returns the scripts in a Go file of impl/ by SHA.
var inlineScripts = memo.Of(func(file string) map[string]redisstore.Script {
	text, _ := impl.Source(file)              // TestTextbook_linesStandAlone fails without the scripts
	text = strings.ReplaceAll(text, "\r", "") // as the compiler does, after a checkout on Windows
	out := map[string]redisstore.Script{}
	for _, at := range inlineScript.FindAllStringSubmatchIndex(text, -1) {
		source, name := text[at[2]:at[3]], text[at[4]:at[5]]
		line := strings.Count(text[:at[2]], "\n") + firstCode(source)
		out[redis.NewScript(source).Hash()] = newScript(name, source, file, line)
	}
	return out
})
