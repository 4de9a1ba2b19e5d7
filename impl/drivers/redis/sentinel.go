package redis

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
)

const (
	// lookUpEvery is the time between two questions to the client's sentinel.
	lookUpEvery = time.Second
	// lookUpOnly is a network on which a dial ends once a sentinel has named the primary.
	lookUpOnly = "look-up"
)

// followSentinels returns a failover client that leaves a sentinel after limit without a reply.
func followSentinels(o *redis.UniversalOptions, limit time.Duration) *client {
	f := o.Failover()
	f.DialerRetries = 1                     // each try would ask every sentinel that many times
	f.DialTimeout = silencesPerDial * limit // includes the questions to the sentinels
	f.Dialer = dialer(o.TLSConfig, f.DialTimeout)
	rdb := redis.NewFailoverClient(f)
	// go-redis has copied the options for the primary, and reads them again for each sentinel.
	// With equal timeouts, a silent sentinel would use up every dial of the primary.
	f.ReadTimeout, f.DialTimeout = limit, 2*limit

	ctx, cancel := context.WithCancel(context.Background())
	stopped := lifecycle.Spawn(clock.Real(), func() { watchSentinel(ctx, rdb) })
	return &client{rdb, o, func() error {
		cancel()
		_ = stopped.Wait(context.Background(), clock.NoLimit) // a look-up after Close would subscribe again
		return rdb.Close()
	}}
}

// watchSentinel makes go-redis look the primary up until ctx ends. That replaces a silent
// sentinel, and closes the connections to a former primary. By itself go-redis asks only
// when it dials, so it would miss a failover and keep locking on the old primary.
func watchSentinel(ctx context.Context, rdb *redis.Client) {
	for clock.Real().Sleep(ctx, lookUpEvery) == nil {
		_, _ = rdb.Options().Dialer(ctx, lookUpOnly, "")
	}
}

// dialer connects to sentinels and primaries, over TLS unless cfg is nil.
func dialer(cfg *tls.Config, timeout time.Duration) func(context.Context, string, string) (net.Conn, error) {
	plain := &net.Dialer{Timeout: timeout}
	return func(ctx context.Context, network, addr string) (net.Conn, error) {
		switch {
		case network == lookUpOnly:
			return nil, errors.ErrUnsupported
		case cfg == nil:
			return plain.DialContext(ctx, network, addr)
		}
		return (&tls.Dialer{NetDialer: plain, Config: cfg}).DialContext(ctx, network, addr)
	}
}
