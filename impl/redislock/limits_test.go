package redislock_test

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/embedded/redisd"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// muteClient returns a client with go-redis' default limits, whose server reads and
// never answers.
func muteClient(t *testing.T, s *store) *redis.Client {
	o := s.options()
	o.ContextTimeoutEnabled = false
	o.Dialer = func(context.Context, string, string) (net.Conn, error) {
		near, far := net.Pipe()
		go io.Copy(io.Discard, far) //nolint:errcheck // ends when the client closes
		return near, nil
	}
	rdb := redis.NewClient(o)
	t.Cleanup(func() { _ = rdb.Close() })
	return rdb
}

func TestRedlock_hangingServerWithDefaultClient(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, s *store) {
		second := redisd.InMemory()
		t.Cleanup(second.Close)
		l, err := redislock.NewRedlock([]redislock.Client{s.admin, newStore(t, second.Options).admin, muteClient(t, s)}, redislock.Config{})
		if err != nil {
			t.Fatal(err)
		}
		const limit = 70 * time.Millisecond // for each server, and 20 ms more on this client
		// The first call also checks the servers.
		for _, want := range []time.Duration{2 * limit, limit} {
			began := time.Now()
			lease := acquire(t, l)
			if took := time.Since(began); took > want {
				t.Errorf("Acquire took %v, want at most %v", took, want)
			}
			release(t, lease)
		}
	})
}

// This needs real time: go-redis shares the timers of its pools across synctest bubbles.
func TestTryAcquire_exhaustedPool(t *testing.T) {
	onRealServer(t, func(t *testing.T, s *store, _ *realserver.RedisServer) {
		o := s.options()
		o.PoolSize = 1
		rdb := redis.NewClient(o)
		defer rdb.Close()
		only := rdb.Conn()
		defer only.Close()
		only.Ping(t.Context())
		_, err := must(redislock.New(rdb, redislock.Config{TTL: short})).TryAcquire(t.Context(), key)
		if !errors.Is(err, lock.ErrNotAcquired) || errors.Is(err, lock.ErrUnknownOutcome) || errors.Is(err, lock.ErrHeld) {
			t.Errorf("TryAcquire = %v, want only ErrNotAcquired", err)
		}
	})
}

func TestTryAcquire_cleanUpFindsNothing(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, s *store) {
		m, w := s.mutex(redislock.Config{})
		w.fail(func(_ context.Context, name string, send func() error) error {
			if name == "SET" {
				return os.ErrDeadlineExceeded // it may still be on its way
			}
			return send()
		})
		if _, err := m.TryAcquire(t.Context(), key); !errors.Is(err, lock.ErrUnknownOutcome) {
			t.Errorf("TryAcquire = %v, want ErrUnknownOutcome", err)
		}
	})
}

// A clean-up that is still on its way must not free the grant of the next attempt.
func TestAcquire_newOwnerAfterLostReply(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		m, w := s.mutex(redislock.Config{TTL: long})
		var abandoned string
		w.fail(func(_ context.Context, _ string, send func() error) error {
			w.fail(nil)
			_ = send()
			abandoned = s.owner(key)
			return io.EOF
		})
		lease := acquire(t, m)
		if err := m.ReleaseAs(t.Context(), key, abandoned); !errors.Is(err, lock.ErrNotHeld) {
			t.Errorf("the late clean-up = %v, want ErrNotHeld", err)
		}
		release(t, lease)
	})
}

func TestRelease_contextEndsFirst(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, s *store) {
		m, w := s.mutex(redislock.Config{})
		lease := acquire(t, m)
		w.fail(func(_ context.Context, _ string, send func() error) error {
			<-time.After(time.Second)
			return send()
		})
		ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
		defer cancel()
		began := time.Now()
		if err := lease.Release(ctx); !errors.Is(err, lock.ErrUnknownOutcome) || time.Since(began) != 100*time.Millisecond {
			t.Errorf("Release = %v after %v, want ErrUnknownOutcome after 100ms", err, time.Since(began))
		}
		if err := m.Close(); err != nil || s.owner(key) != "" {
			t.Errorf("Close = %v, the key holds %q", err, s.owner(key))
		}
	})
}
