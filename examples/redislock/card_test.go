package redislock_test

import (
	"context"
	"errors"
	"log/slog"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/bsm/redislock"
	"github.com/redis/go-redis/v9"
)

// withLock is the code of the interview card code-finally.
func withLock(ctx context.Context, locks *redislock.Client, id string,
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
}

func TestWithLock_releasesAfterCancellation(t *testing.T) {
	server := miniredis.RunT(t)
	client := redis.NewClient(&redis.Options{Addr: server.Addr()})
	defer client.Close()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()

	err := withLock(ctx, redislock.New(client), "42", func(ctx context.Context) error {
		deadline, ok := ctx.Deadline()
		if ttl := server.TTL("lock:order:42"); !ok || time.Until(deadline) >= ttl {
			t.Errorf("the work may run until %v, but the lease is %v", deadline, ttl)
		}
		cancel()
		return ctx.Err()
	})
	if !errors.Is(err, context.Canceled) || len(server.Keys()) > 0 {
		t.Errorf("got %v and the keys %q, want the work's error and no key", err, server.Keys())
	}
}
