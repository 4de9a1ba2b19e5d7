package onredis_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/redis/go-redis/v9"
	"go.uber.org/goleak"

	"github.com/lockstep-sim/lockstep/impl/embedded/redisd"
	"github.com/lockstep-sim/lockstep/impl/internal/contract"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/locktest"
	"github.com/lockstep-sim/lockstep/impl/textbook/onredis"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/internal/dev/testflag"
)

func TestMain(m *testing.M) {
	testflag.MostlyWaiting()
	goleak.VerifyTestMain(m)
}

const key = "order:1"

// ttl passes in real time on a real server. A request may take a third of it, which must be
// enough on a busy machine.
const ttl = 6 * time.Second

func TestConformance(t *testing.T) {
	for _, fencing := range []bool{false, true} {
		caps := locktest.Capabilities{TTL: ttl, Fencing: fencing, ReportsHeld: true, FinishesRelease: true}
		t.Run(fmt.Sprint("embedded,fencing=", fencing), func(t *testing.T) {
			locktest.Run(t, locktest.Suite{Capabilities: caps, In: synctest.Test, Start: func(t *testing.T) locktest.Backend {
				return backend(t, inMemory(t), fencing)
			}})
		})
		t.Run(fmt.Sprint("real,fencing=", fencing), func(t *testing.T) {
			realserver.Slow(t)
			locktest.Run(t, locktest.Suite{Capabilities: caps, In: contract.InParallel, Start: func(t *testing.T) locktest.Backend {
				return backend(t, redis.Options{Addr: realserver.Redis(t).Addr(), ContextTimeoutEnabled: true}, fencing)
			}})
		})
	}
}

func backend(t *testing.T, options redis.Options, fencing bool) locktest.Backend {
	admin := connect(t, options)
	return locktest.Backend{
		Client: func(t *testing.T) (lock.Locker, func()) {
			client := connect(t, options)
			return onredis.Locker{Client: client, TTL: ttl, Poll: ttl / 100, Fencing: fencing}, func() { _ = client.Close() }
		},
		Left: func(t *testing.T) []string {
			keys, err := admin.Keys(t.Context(), "*").Result()
			must(t, err)
			return slices.DeleteFunc(keys, func(k string) bool { return fencing && strings.HasSuffix(k, ":token") })
		},
	}
}

func TestLocker_defaults(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := onredis.Locker{Client: connect(t, inMemory(t))}
		lease, err := l.Acquire(t.Context(), key)
		must(t, err)
		if owner := l.Client.Get(t.Context(), key).Val(); owner != lease.Owner() || len(owner) != 26 {
			t.Errorf("the key contains %q, want the lease's random owner %q", owner, lease.Owner())
		}

		time.Sleep(10 * time.Second)
		synctest.Wait()
		if left := time.Until(lease.Deadline()); left != 30*time.Second || expiry(t, l, key) != left {
			t.Errorf("after 10 s, the lease has %v left and the key %v, want both renewed to 30 s", left, expiry(t, l, key))
		}

		start := time.Now()
		time.AfterFunc(time.Millisecond, func() { _ = lease.Release(t.Context()) })
		next, err := l.Acquire(t.Context(), key)
		must(t, err)
		if waited := time.Since(start); waited != 100*time.Millisecond {
			t.Errorf("the waiter tried again after %v, want 100 ms", waited)
		}
		must(t, next.Release(t.Context()))
	})
}

func TestAcquire_options(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := onredis.Locker{Client: connect(t, inMemory(t))}
		renewed, err := l.Acquire(t.Context(), "renewed", lock.WithTTL(3*time.Second))
		must(t, err)
		fixed, err := l.Acquire(t.Context(), "fixed", lock.WithFixedLease(2*time.Second))
		must(t, err)
		if a, b := expiry(t, l, "renewed"), expiry(t, l, "fixed"); a != 3*time.Second || b != 2*time.Second {
			t.Errorf("the keys expire after %v and %v, want 3 s and 2 s", a, b)
		}
		time.Sleep(time.Minute)
		must(t, renewed.Release(t.Context()))
		if !errors.Is(fixed.Err(), lock.ErrLost) {
			t.Errorf("Err of the fixed lease = %v, want ErrLost", fixed.Err())
		}
		if _, err := l.Acquire(t.Context(), key, lock.WithOwner("me")); !errors.Is(err, lock.ErrInvalid) {
			t.Errorf("Acquire WithOwner = %v, want ErrInvalid", err)
		}
	})
}

// The holder's own deadline is still far away in these tests.
func TestLease_takenOver(t *testing.T) {
	for name, notice := range map[string]func(*testing.T, lock.Lease){
		"renewal": func(t *testing.T, lease lock.Lease) {
			time.Sleep(11 * time.Second)
			if !errors.Is(lease.Err(), lock.ErrLost) {
				t.Errorf("Err = %v, want ErrLost", lease.Err())
			}
		},
		"release": func(t *testing.T, lease lock.Lease) {
			if err := lease.Release(t.Context()); !errors.Is(err, lock.ErrNotHeld) {
				t.Errorf("Release = %v, want ErrNotHeld", err)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				l := onredis.Locker{Client: connect(t, inMemory(t))}
				old, err := l.Acquire(t.Context(), key)
				must(t, err)
				must(t, l.Client.Del(t.Context(), key).Err())
				next, err := l.TryAcquire(t.Context(), key)
				must(t, err)
				notice(t, old)
				must(t, next.Release(t.Context()))
			})
		})
	}
}

// expiry returns the time that a key has left.
func expiry(t *testing.T, l onredis.Locker, key string) time.Duration {
	left, err := l.Client.PTTL(t.Context(), key).Result()
	must(t, err)
	return left
}

func TestTryAcquire_unknownSentinelName(t *testing.T) {
	primary := realserver.Redis(t)
	primary.Replica(t)
	sentinel := primary.Sentinel(t)
	client := redis.NewFailoverClient(&redis.FailoverOptions{
		MasterName: "mistyped", SentinelAddrs: []string{sentinel.Addr()}, MaxRetries: -1,
	})
	defer client.Close()
	_, err := onredis.Locker{Client: client}.TryAcquire(t.Context(), key)
	if !errors.Is(err, lock.ErrNotAcquired) || errors.Is(err, lock.ErrHeld) {
		t.Errorf("TryAcquire = %v, want ErrNotAcquired without ErrHeld", err)
	}
}

func inMemory(t *testing.T) redis.Options {
	server := redisd.InMemory()
	t.Cleanup(server.Close)
	return *server.Options()
}

func connect(t *testing.T, options redis.Options) *redis.Client {
	client := redis.NewClient(&options)
	t.Cleanup(func() { _ = client.Close() }) // a crash has closed it already
	return client
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
