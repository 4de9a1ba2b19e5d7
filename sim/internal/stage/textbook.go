package stage

import (
	"context"
	"regexp"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl"
	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/consullock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/textbook/inrow"
	"github.com/lockstep-sim/lockstep/impl/textbook/intable"
	"github.com/lockstep-sim/lockstep/impl/textbook/onconsul"
	"github.com/lockstep-sim/lockstep/impl/textbook/onetcd"
	"github.com/lockstep-sim/lockstep/impl/textbook/onredis"
	"github.com/lockstep-sim/lockstep/impl/textbook/onzookeeper"
	"github.com/lockstep-sim/lockstep/sim/internal/memo"
	"github.com/lockstep-sim/lockstep/sim/store/redisstore"
)

// The builders of the textbook locks. A wrong copy has the fields of its original, so the
// function "as" only converts the type.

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
	text, _ := impl.Source(file) // TestTextbook_linesStandAlone fails without the scripts
	out := map[string]redisstore.Script{}
	for _, at := range inlineScript.FindAllStringSubmatchIndex(text, -1) {
		source, name := text[at[2]:at[3]], text[at[4]:at[5]]
		line := strings.Count(text[:at[2]], "\n") + firstCode(source)
		out[redis.NewScript(source).Hash()] = redisstore.Script{Name: name, File: file, Line: line, Source: source}
	}
	return out
})

func textbookZooKeeper(as func(onzookeeper.Locker) lock.Locker) builder {
	return on(inZooKeeper, func(b *zkBackend, c *Client) (lock.Locker, error) {
		conn, err := b.store.Client(c.Proc, b.x.cfg.ttl)
		return session{as(onzookeeper.Locker{Conn: conn, Clock: c.clk, Owners: c.newOwner}), conn}, err
	})
}

func textbookTable(where Backends, as func(intable.Locker) lock.Locker) builder {
	return on(where, func(b *tableBackend, c *Client) (lock.Locker, error) {
		cfg := b.x.cfg
		return cfg.renewal(as(intable.Locker{DB: b.db(c), TTL: cfg.ttl, Poll: cfg.poll, Clock: c.clk, Owners: c.newOwner})), nil
	})
}

// textbookSchema is the table in the comment of package intable.
const textbookSchema = "CREATE TABLE locks (name text PRIMARY KEY, owner text, token bigint, expires_ms bigint)"

func textbookRow(b *rowBackend, c *Client) (lock.Locker, error) {
	return inrow.Locker{DB: b.db(c), Clock: c.clk, Owners: c.newOwner}, nil
}

func textbookEtcd(b *etcdBackend, c *Client) (lock.Locker, error) {
	return onetcd.Locker{Store: b.store.Client(c.Proc), TTL: b.x.cfg.ttl, Clock: c.clk, Owners: c.newOwner, LeaseIDs: b.nextLease}, nil
}

func textbookConsul(b *consulBackend, c *Client) (lock.Locker, error) {
	client, err := b.store.Client(c.Proc)
	delay := b.x.cfg.consul.LockDelay
	if delay == consullock.NoLockDelay {
		delay = time.Millisecond // the client leaves zero out of its request, which means 15 s
	}
	return onconsul.Locker{
		Client: client, TTL: b.x.cfg.ttl, LockDelay: delay, Poll: b.x.cfg.consul.DelayPoll, Clock: c.clk, Owners: c.newOwner,
	}, err
}

func (x *Stage) textbook() bool { return strings.Contains(x.kind.Name, "/textbook") }

func unchanged[L lock.Locker](l L) lock.Locker { return l }

// renewal applies the parameter renew to a lock that has no setting for it.
func (c config) renewal(l lock.Locker) lock.Locker {
	if c.noRenew {
		return fixedLeases{l}
	}
	return l
}

// fixedLeases asks its lock for leases that are not renewed.
type fixedLeases struct{ lock.Locker }

func fixed(r *lock.Request) { r.Fixed = true }

// Acquire implements lock.Locker.
func (l fixedLeases) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.Locker.Acquire(ctx, key, append(opts, fixed)...)
}

// TryAcquire implements lock.Locker.
func (l fixedLeases) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.Locker.TryAcquire(ctx, key, append(opts, fixed)...)
}
