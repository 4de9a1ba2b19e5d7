package redislock_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// Each key is a lock of its own, and its waiter hears the release.
func TestAcquire_oddKeys(t *testing.T) {
	keys := []string{
		"\xff", "\xfe", "\ufffd", "a", "A", "a ", "a\x00", "a\x00b", "a\r\nb", "\u00e9", "e\u0301", "*", "a?", "[a]", `"'\`,
		"{", "}", "{}", "x{t}", "y{t}", strings.Repeat("k", 1024), strings.Repeat("k", 1023),
	}
	onRealServer(t, func(t *testing.T, s *store, _ *realserver.RedisServer) {
		cfg := unhurried
		cfg.Fencing = true
		rdb, _ := s.client()
		for kind, l := range map[string]lock.Locker{
			"mutex": must(redislock.New(rdb, cfg)), "fair": must(redislock.NewFair(rdb, cfg)),
			"reentrant": must(redislock.NewReentrant(rdb, cfg)), "writer": must(redislock.NewReadWrite(rdb, cfg)).Writer(),
			"semaphore": must(redislock.NewSemaphore(rdb, 1, unhurried)),
		} {
			var leases []lock.Lease
			for _, key := range keys {
				lease, err := l.TryAcquire(t.Context(), key)
				if err != nil {
					t.Fatalf("%s: TryAcquire = %v", kind, err)
				}
				leases = append(leases, lease)
			}
			for i, key := range keys {
				waiting := startOn(t.Context(), l, key)
				eventually(t, fmt.Sprintf("%s: a waiter for %q is listed", kind, key), func() bool {
					return len(must(l.(lock.Inspector).Inspect(t.Context(), key)).Waiters) == 1
				})
				release(t, leases[i])
				release(t, waiting.granted(t))
			}
		}
	})
}

func TestTryAcquire_keyHoldsOtherData(t *testing.T) {
	onRealServer(t, func(t *testing.T, s *store, server *realserver.RedisServer) {
		ctx, ann := t.Context(), lock.WithOwner("ann")
		scores, cart := []any{"ZADD", key, 10, "ann"}, []any{"HSET", key, "ann", 1, "count", 5}
		rw, semaphore := must(redislock.NewReadWrite(s.admin, unhurried)), must(redislock.NewSemaphore(s.admin, 2, unhurried))
		latch := must(redislock.NewLatch(s.admin, unhurried))
		try := func(l lock.Locker, opts ...lock.Option) func() error {
			return func() error { _, err := l.TryAcquire(ctx, key, opts...); return err }
		}
		releaseAs := func(l lock.Locker) func() error {
			return func() error { return l.(lock.Releaser).ReleaseAs(ctx, key, "bob") }
		}
		for name, c := range map[string]struct {
			data []any
			call func() error
			want error
		}{
			"semaphore":         {scores, try(semaphore), lock.ErrInvalid},
			"semaphore release": {scores, releaseAs(semaphore), lock.ErrNotHeld},
			"reader":            {scores, try(rw.Reader()), lock.ErrInvalid},
			"writer":            {scores, try(rw.Writer()), lock.ErrInvalid},
			"writer release":    {scores, releaseAs(rw.Writer()), lock.ErrNotHeld},
			"reentrant":         {cart, try(must(redislock.NewReentrant(s.admin, unhurried)), ann), lock.ErrInvalid},
			"latch":             {cart[:4], func() error { _, err := latch.Set(ctx, key, 1); return err }, lock.ErrInvalid},
			"count down":        {cart, func() error { _, err := latch.CountDown(ctx, key); return err }, redislock.ErrNoLatch},
		} {
			server.Do(t, "FLUSHALL")
			server.Do(t, c.data...)
			before := s.admin.Dump(ctx, key).Val()
			if err := c.call(); !errors.Is(err, c.want) {
				t.Errorf("%s: error %v, want %v", name, err, c.want)
			}
			if s.admin.Dump(ctx, key).Val() != before || s.pttl(key) > 0 {
				t.Errorf("%s changed the data", name)
			}
		}
	})
}

// The Ring would send a reader's renewal to another server than its grant.
func TestReadWrite_ringWithClosingBrace(t *testing.T) {
	ring := redis.NewRing(&redis.RingOptions{Addrs: map[string]string{"a": realserver.Redis(t).Addr()}})
	defer ring.Close()
	rw := must(redislock.NewReadWrite(ring, unhurried))
	defer rw.Close()
	if _, err := rw.Reader().TryAcquire(t.Context(), "z}y"); !errors.Is(err, lock.ErrInvalid) {
		t.Errorf("TryAcquire = %v, want ErrInvalid", err)
	}
}
