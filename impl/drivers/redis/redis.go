// Package redis is the lock.Open driver for Redis: it registers the URL schemes that open a lock of
// package redislock. Import it for its side effect.
//
//	redis://[user:password@]host[:port][/db]                  one server
//	redis+sentinel://[user:password@]host[:port],…/name[/db]  the primary that sentinels know by name
//	redis+cluster://[user:password@]host[:port],…             a cluster, by some of its nodes
//	redlock://[user:password@]host[:port],…[/db]              independent servers
//
// The schemes rediss, rediss+sentinel and rediss+cluster use TLS for all connections.
// The default port is 6379, or 26379 for a sentinel; the default db is 0. The user and
// password are those of the servers that store the locks. A user without a password must
// have the ACL rule nopass. Parameters, besides those of package drivers:
//
//	ttl               length of a lease, 30s
//	renew             whether leases are renewed, true
//	poll              see redislock.Config
//	timeout           see redislock.Config.RequestTimeout
//	fencing           whether leases have tokens, false; not with redlock
//	kind              mutex, fair or reentrant, mutex; not with redlock
//	sentineluser      the user on the sentinels, none
//	sentinelpassword  the password on the sentinels, none
//	db                alternative to the database in the path
//	pool              connections to each server, go-redis's default
//	client_name       the name in CLIENT LIST, none
//	tls               whether to connect over TLS, false; also for redlock
//	skip_verify       whether to accept any certificate, false; or ssl_cert_reqs=none
//
// The usual parameters for an application's own commands, such as read_timeout and
// pool_size, are accepted and ignored.
//
// A sentinel or a cluster's node that does not name the primaries within a second is passed
// over. On a slower network, raise the parameter dial: the limit is a fifth of it.
//
// With redis://, Open refuses a replica, a sentinel, and a node of a cluster with
// several shards.
//
// Except with redlock, the client has this method, which is redislock.RaiseToken on the URL's
// database and with its prefix:
//
//	RaiseToken(ctx context.Context, key string, floor lock.Token) (lock.Token, error)
package redis

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/drivers/internal/handle"
	"github.com/lockstep-sim/lockstep/impl/drivers/internal/redisurl"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
)

func init() {
	for _, scheme := range []string{"redis", "rediss"} {
		handle.Register(scheme, opener(single))
		handle.Register(scheme+"+sentinel", opener(sentinel))
		handle.Register(scheme+"+cluster", opener(cluster))
	}
	handle.Register("redlock", openRedlock)
}

func opener(connect newClient) lock.Opener {
	return func(ctx context.Context, a lock.Address) (lock.Client, error) {
		server, err := connect(a)
		if err != nil {
			return nil, err
		}
		closer := func() error { return closeSoon(server.close) }
		l, err := redisurl.New(server.rdb, a.Params)
		if err != nil {
			return handle.Fail(err, closer)
		}
		c, err := handle.Connect(ctx, l, closer)
		if err != nil {
			return nil, advise(err, server.options)
		}
		cfg := redisurl.Config(a.Params)
		return handle.RaiseWith(c, func(ctx context.Context, key string, floor lock.Token) (lock.Token, error) {
			return redislock.RaiseToken(ctx, server.rdb, cfg, key, floor)
		}), nil
	}
}

// closeTimeout limits the wait for a client to close.
const closeTimeout = 250 * time.Millisecond

// closeSoon closes a client, in the background if need be: Close blocks for as long as
// go-redis waits for a silent sentinel.
func closeSoon(closeClient func() error) error {
	var err error
	closed := lifecycle.Spawn(clock.Real(), func() { err = closeClient() })
	if closed.Wait(context.Background(), closeTimeout) != nil {
		return nil
	}
	return err
}

func openRedlock(ctx context.Context, a lock.Address) (lock.Client, error) {
	o, err := options(a, defaultPort, a.Path)
	if err != nil {
		return nil, err
	}
	cfg := redisurl.Config(a.Params)
	if err := a.Params.Err(); err != nil {
		return nil, err
	}
	if len(slices.Compact(slices.Sorted(slices.Values(o.Addrs)))) < len(o.Addrs) {
		return nil, fmt.Errorf("%w: a server is named twice, and a Redlock needs independent ones", lock.ErrInvalid)
	}
	var servers []redislock.Client
	var closers []func() error
	for _, addr := range o.Addrs {
		one := o.Simple()
		one.Addr = addr
		rdb := redis.NewClient(one)
		servers, closers = append(servers, rdb), append(closers, rdb.Close)
	}
	l, err := redislock.NewRedlock(servers, cfg)
	if err != nil {
		return handle.Fail(err, closers...)
	}
	c, err := handle.Connect(ctx, l, closers...)
	return c, advise(err, o)
}
