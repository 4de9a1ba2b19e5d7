package redislock_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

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

// leavesData runs a call on data without a TTL and with one, and expects that they stay as they were.
func (s *store) leavesData(t *testing.T, data []any, ttls []time.Duration, want error, call func() error) {
	t.Helper()
	ctx, name := t.Context(), data[1].(string)
	for _, ttl := range ttls {
		s.admin.FlushAll(ctx)
		must(s.admin.Do(ctx, data...).Result())
		if ttl > 0 {
			s.admin.Expire(ctx, name, ttl)
		}
		before := s.admin.Dump(ctx, name).Val()
		if err := call(); !errors.Is(err, want) {
			t.Errorf("%v with a TTL of %v: error %v, want %v", data, ttl, err, want)
		}
		if s.admin.Dump(ctx, name).Val() != before || (s.pttl(name)-ttl).Abs() > patience {
			t.Errorf("%v with a TTL of %v has changed", data, ttl)
		}
	}
}

func TestTryAcquire_keyHoldsOtherData(t *testing.T) {
	onRealServer(t, func(t *testing.T, s *store, _ *realserver.RedisServer) {
		ctx, ttls := t.Context(), []time.Duration{0, 24 * time.Hour}
		rw, semaphore := must(redislock.NewReadWrite(s.admin, unhurried)), must(redislock.NewSemaphore(s.admin, 2, unhurried))
		reentrant, latch := must(redislock.NewReentrant(s.admin, unhurried)), must(redislock.NewLatch(s.admin, unhurried))
		try := func(l lock.Locker, opts ...lock.Option) func() error {
			return func() error { _, err := l.TryAcquire(ctx, key, opts...); return err }
		}
		now := time.Now()
		for _, score := range []int64{0, 10, now.Unix(), now.UnixMilli() - 1000, now.Add(time.Minute).UnixMilli(), now.UnixNano()} {
			for _, l := range []lock.Locker{semaphore, rw.Reader(), rw.Writer()} {
				scores := []any{"ZADD", key, score, "ann"}
				s.leavesData(t, scores, ttls, lock.ErrInvalid, try(l))
				s.leavesData(t, scores, ttls, lock.ErrNotHeld, func() error { return l.(lock.Releaser).ReleaseAs(ctx, key, "bob") })
			}
		}
		named := unhurried
		named.NewOwner = func() string { return "worker-1" }
		s.leavesData(t, []any{"ZADD", key, 10, "ann"}, ttls, lock.ErrInvalid, try(must(redislock.NewSemaphore(s.admin, 2, named))))

		cart := []any{"HSET", key, "ann", 1, "count", 5}
		s.leavesData(t, cart, ttls, lock.ErrInvalid, try(reentrant, lock.WithOwner("ann")))
		s.leavesData(t, cart[:4], ttls, lock.ErrInvalid, try(reentrant, lock.WithOwner("ann")))
		s.leavesData(t, cart, ttls, lock.ErrInvalid, func() error { _, err := latch.Set(ctx, key, 1); return err })
		s.leavesData(t, cart, ttls, redislock.ErrNoLatch, func() error { _, err := latch.CountDown(ctx, key); return err })

		jobs, fair := []any{"RPUSH", "{" + key + "}:queue", "job 1", "job 2"}, must(redislock.NewFair(s.admin, unhurried))
		s.leavesData(t, jobs, ttls, lock.ErrInvalid, try(fair))
		s.leavesData(t, jobs, ttls, lock.ErrNotHeld, func() error { return fair.ReleaseAs(ctx, key, "bob") })
	})
}

func TestRelease_queueHoldsOtherData(t *testing.T) {
	onRealServer(t, func(t *testing.T, s *store, _ *realserver.RedisServer) {
		m, w := s.mutex(unhurried)
		s.leavesData(t, []any{"ZADD", lineKey, 1, "ann", 2, "bob"}, []time.Duration{0}, nil, func() error {
			release(t, granted(t, m))
			held, waiting := granted(t, m), startOn(t.Context(), m, key)
			eventually(t, "the waiter has tried to join", func() bool { return w.count("wait.lua") > 0 })
			release(t, held)
			return waiting.granted(t).Release(t.Context())
		})
	})
}

func TestRenew_keyHoldsOtherData(t *testing.T) {
	onRealServer(t, func(t *testing.T, s *store, _ *realserver.RedisServer) {
		semaphore, _ := s.semaphore(1, unhurried)
		lease := granted(t, semaphore)
		s.leavesData(t, []any{"ZADD", key, 10, "ann"}, []time.Duration{0}, lock.ErrNotHeld, func() error {
			return lease.(lock.Renewer).Renew(t.Context())
		})
	})
}

func TestSemaphore_ownersOfDifferentForms(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		named, _ := s.semaphore(2, redislock.Config{TTL: long, NewOwner: func() string { return "worker-1" }})
		random, _ := s.semaphore(2, redislock.Config{TTL: long})
		first := granted(t, named)
		for range 2 {
			release(t, granted(t, random))
		}
		release(t, first)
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

func TestSemaphore_expiredPermitOfANamedOwner(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		named, _ := s.semaphore(2, redislock.Config{TTL: short, NoRenew: true, NewOwner: func() string { return "worker-1" }})
		plain, _ := s.semaphore(2, redislock.Config{TTL: long})
		dead, last := granted(t, named), granted(t, plain)
		eventually(t, "the named owner's permit expires", func() bool { return time.Since(dead.Deadline()) > short })
		next := granted(t, plain)
		release(t, last)
		release(t, next)
	})
}

func TestSemaphore_onlyNamedOwners(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		named := func(owner string, ttl time.Duration) lock.Lease {
			l, _ := s.semaphore(3, redislock.Config{TTL: ttl, NoRenew: true, NewOwner: func() string { return owner }})
			return granted(t, l)
		}
		plain, _ := s.semaphore(3, redislock.Config{TTL: long})
		for _, lastWrite := range []func(lock.Lease){
			func(lock.Lease) {},
			func(l lock.Lease) { _ = l.(lock.Renewer).Renew(t.Context()) },
			func(lock.Lease) { release(t, named("brief", 2*long)) },
		} {
			alive, dead := named("alive", long), named("dead", short)
			lastWrite(alive)
			eventually(t, "a permit expires", func() bool { return time.Since(dead.Deadline()) > short })
			release(t, granted(t, plain))
			release(t, alive)
		}
	})
}

func TestSemaphore_neighbourScoredByExpiry(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		at := func(d time.Duration) float64 { return float64(time.Now().Add(d).UnixMilli()) }
		s.admin.ZAdd(t.Context(), key, redis.Z{Score: at(-time.Hour), Member: "alice"}, redis.Z{Score: at(time.Hour), Member: "bob"})
		s.admin.PExpireAt(t.Context(), key, time.UnixMilli(int64(s.admin.ZScore(t.Context(), key, "bob").Val())))
		l, _ := s.semaphore(3, redislock.Config{})
		_, err := l.TryAcquire(t.Context(), key)
		if members := s.admin.ZRange(t.Context(), key, 0, -1).Val(); !errors.Is(err, lock.ErrInvalid) || len(members) != 2 || members[0] != "alice" {
			t.Errorf("TryAcquire = %v and left %q, want ErrInvalid and no change", err, members)
		}
	})
}

func TestSemaphore_endsWithItsLastPermit(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		named, _ := s.semaphore(2, redislock.Config{TTL: long, NewOwner: func() string { return "worker-1" }})
		plain, _ := s.semaphore(2, redislock.Config{TTL: time.Second})
		defer release(t, granted(t, named))
		release(t, granted(t, plain, lock.WithTTL(time.Hour)))
		release(t, granted(t, plain))
	})
}

func TestSemaphore_lastPermitFreed(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		named, _ := s.semaphore(2, redislock.Config{TTL: long, NewOwner: func() string { return "worker-1" }})
		plain, _ := s.semaphore(2, redislock.Config{TTL: long})
		kept, freed := granted(t, named), granted(t, plain, lock.WithFixedLease(100*long))
		if err := plain.Free(t.Context(), key, lock.Holder{ID: freed.Owner()}); err != nil {
			t.Fatal(err)
		}
		release(t, granted(t, plain))
		release(t, kept)
	})
}

func TestFree_keepsTheTTLOfOtherData(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		last := redis.Z{Score: float64(time.Now().Add(time.Hour).UnixMilli()), Member: "bob"}
		s.admin.ZAdd(t.Context(), key, redis.Z{Score: 10, Member: "ann"}, last)
		s.admin.Expire(t.Context(), key, 24*time.Hour)
		l, _ := s.semaphore(2, redislock.Config{})
		if err := l.Free(t.Context(), key, lock.Holder{ID: "bob"}); err != nil || s.pttl(key) < 23*time.Hour {
			t.Errorf("Free = %v and left a TTL of %v, want a day", err, s.pttl(key))
		}
	})
}

func TestFair_waitersQueueAgainWithoutTheirDeadlines(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		l, w := locker(s, redislock.NewFair, redislock.Config{TTL: long, Poll: 200 * time.Millisecond})
		lease := granted(t, l)
		waiter := start(t.Context(), l)
		deadlines := "{" + key + "}:deadlines"
		eventually(t, "it waits", func() bool { return s.admin.Del(t.Context(), deadlines).Val() == 1 })
		attempts := w.answered("fair_acquire.lua")
		eventually(t, "it tries again", func() bool { return waiter.ended() || w.answered("fair_acquire.lua") > attempts+1 })
		release(t, lease)
		release(t, waiter.granted(t))
	})
}
