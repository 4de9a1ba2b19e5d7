package caslock_test

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"github.com/lockstep-sim/lockstep/impl/caslock"
	"github.com/lockstep-sim/lockstep/impl/embedded/etcd"
	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/locktest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const key, ttl = "leader", caslock.DefaultTTL

// memory is a store in which time can be virtual.
type memory struct {
	mu       sync.Mutex
	holders  map[string]string
	versions map[string]int64
}

func newMemory() *memory { return &memory{holders: map[string]string{}, versions: map[string]int64{}} }

// conn is one client's connection to a memory.
type conn struct {
	*memory
	down, loseReply atomic.Bool
	beforeSwap      func()
}

var errDown = errors.New("the connection is down")

func (c *conn) Get(ctx context.Context, key string) (string, int64, error) {
	if c.down.Load() {
		return "", 0, errDown
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.holders[key], c.versions[key], ctx.Err()
}

func (c *conn) Swap(_ context.Context, key string, version int64, holder string) (int64, error) {
	if c.beforeSwap != nil {
		c.beforeSwap()
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.versions[key] != version {
		return 0, caslock.ErrChanged
	}
	c.holders[key], c.versions[key] = holder, version+1
	if c.loseReply.Swap(false) {
		return 0, errDown
	}
	return version + 1, nil
}

func TestConformance(t *testing.T) {
	locktest.Run(t, locktest.Suite{
		Capabilities: locktest.Capabilities{TTL: ttl, SessionBound: true, Fencing: true, ReportsHeld: true, FinishesRelease: true},
		In:           synctest.Test,
		Start: func(*testing.T) locktest.Backend {
			m := newMemory()
			return locktest.Backend{Client: func(*testing.T) (lock.Locker, func()) {
				c := &conn{memory: m}
				return caslock.Locker{Store: c}, func() { c.down.Store(true) }
			}}
		},
	})
}

func TestAcquire_renewalJustBeforeTheTakeover(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m, start := newMemory(), time.Now()
		m.holders[key], m.versions[key] = "silent ttl=15s", 1
		c := &conn{memory: m, beforeSwap: sync.OnceFunc(func() { m.versions[key]++ })}
		lease, err := caslock.Locker{Store: c}.Acquire(t.Context(), key)
		must(t, err)
		if waited, want := time.Since(start), ttl+ttl/5+ttl; waited != want {
			t.Errorf("took over after %v, want %v: a TTL, a poll, and a whole TTL again", waited, want)
		}
		must(t, lease.Release(t.Context()))
	})
}

func TestAcquire_outage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := &conn{memory: newMemory()}
		c.holders[key], c.versions[key] = "silent ttl=15s", 1
		c.down.Store(true)
		if _, err := (caslock.Locker{Store: c}).Acquire(t.Context(), key); !errors.Is(err, errDown) {
			t.Errorf("Acquire = %v, want the error of a store that was never reached", err)
		}
		c.down.Store(false)
		time.AfterFunc(time.Second, func() { c.down.Store(true) })
		time.AfterFunc(2*ttl, func() { c.down.Store(false) })
		lease, err := caslock.Locker{Store: c}.Acquire(t.Context(), key)
		must(t, err)
		must(t, lease.Release(t.Context()))
	})
}

func TestRenew_lostReply(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := &conn{memory: newMemory()}
		lease, err := caslock.Locker{Store: c}.Acquire(t.Context(), key)
		must(t, err)
		c.loseReply.Store(true)
		time.Sleep(2 * ttl) // in virtual time
		must(t, lease.Release(t.Context()))
	})
}

func TestEtcd_embedded(t *testing.T) {
	ctx := t.Context()
	server, err := etcd.Start(ctx)
	must(t, err)
	defer server.Close()
	client, err := server.NewClient()
	must(t, err)
	defer client.Close()
	store := caslock.Etcd{KV: etcdlock.NewStore(client)}
	l := caslock.Locker{Store: store, TTL: time.Hour}

	var used []int64 // versions that later writes have replaced
	for range 2 {
		_, before, err := store.Get(ctx, key)
		must(t, err)
		lease, err := l.TryAcquire(ctx, key)
		must(t, err)
		holder, version, err := store.Get(ctx, key)
		if token, _ := lease.Token(); err != nil || holder != lease.Owner()+" ttl=1h0m0s" || version != int64(token) || version <= before {
			t.Errorf("Get = %q, %d, %v; want %q with its TTL, and the token %d, above %d", holder, version, err, lease.Owner(), token, before)
		}
		if _, err := l.TryAcquire(ctx, key); !errors.Is(err, lock.ErrHeld) {
			t.Errorf("TryAcquire = %v, want ErrHeld", err)
		}
		must(t, lease.Release(ctx))
		used = append(used, before, version)
	}
	for _, version := range used {
		if _, err := store.Swap(ctx, key, version, "late"); !errors.Is(err, caslock.ErrChanged) {
			t.Errorf("Swap at the old version %d = %v, want ErrChanged", version, err)
		}
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestRelease_secondCallOvertakesTheFirst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := &conn{memory: newMemory()}
		lease, err := caslock.Locker{Store: c}.TryAcquire(t.Context(), key)
		if err != nil {
			t.Fatal(err)
		}
		var second error
		c.beforeSwap = func() {
			c.beforeSwap = nil
			second = lease.Release(t.Context())
		}
		if first := lease.Release(t.Context()); first != nil || !errors.Is(second, lock.ErrNotHeld) {
			t.Errorf("the releases return %v and %v, want nil and ErrNotHeld", first, second)
		}
	})
}

func TestAcquire_holderWithAnotherTTL(t *testing.T) {
	for _, c := range []struct{ holder, waiter time.Duration }{{time.Minute, time.Second}, {0, time.Second}, {time.Second, 5 * time.Second}} {
		synctest.Test(t, func(t *testing.T) {
			m := newMemory()
			link := &conn{memory: m}
			spaced := func() string { return "a ttl=1ms b ttl=1ms" }
			held, err := caslock.Locker{Store: link, TTL: c.holder, Owners: spaced}.Acquire(t.Context(), key)
			must(t, err)
			crash := time.Now().Add(2 * time.Minute)
			time.AfterFunc(time.Until(crash), func() { link.down.Store(true) })
			lease, err := caslock.Locker{Store: &conn{memory: m}, TTL: c.waiter}.Acquire(t.Context(), key)
			must(t, err)
			if late := time.Since(held.Deadline()); time.Now().Before(crash) || late < 0 || late > 2*c.waiter/5 {
				t.Errorf("%+v: the waiter took over %v after the holder's deadline, want two polls at most", c, late)
			}
			held.(interface{ End(error) bool }).End(lock.ErrLost)
			must(t, lease.Release(t.Context()))
		})
	}
}

func TestAcquire_recordWithoutAValidTTL(t *testing.T) {
	for _, record := range []string{lock.Owners(nil).New(), "old ttl=", "old ttl=soon", "old ttl=0s", "old ttl=-1s"} {
		synctest.Test(t, func(t *testing.T) {
			m, start := newMemory(), time.Now()
			m.holders[key], m.versions[key] = record, 1
			lease, err := caslock.Locker{Store: &conn{memory: m}}.Acquire(t.Context(), key)
			must(t, err)
			if waited := time.Since(start); waited != ttl {
				t.Errorf("took %q over after %v, want the waiter's own TTL", record, waited)
			}
			must(t, lease.Release(t.Context()))
		})
	}
}

func TestAcquire_keyHoldsOtherData(t *testing.T) {
	for _, data := range []string{"old", "1ms", `{"host": "db"}`, "cache ttl=1s size=2"} {
		synctest.Test(t, func(t *testing.T) {
			m := newMemory()
			m.holders[key], m.versions[key] = data, 1
			ctx, cancel := context.WithTimeout(t.Context(), 10*ttl+time.Second)
			defer cancel()
			_, err := caslock.Locker{Store: &conn{memory: m}}.Acquire(ctx, key)
			if !errors.Is(err, lock.ErrHeld) || m.holders[key] != data {
				t.Errorf("Acquire = %v and leaves %q, want ErrHeld and %q", err, m.holders[key], data)
			}
		})
	}
}

func TestAcquire_olderHolderWithItsOwnID(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMemory()
		m.holders[key], m.versions[key] = "pod-7", 1
		ctx, cancel := context.WithTimeout(t.Context(), 2*ttl)
		defer cancel()
		lease, err := caslock.Locker{Store: &conn{memory: m}, Owners: func() string { return "pod-8" }}.Acquire(ctx, key)
		must(t, err)
		must(t, lease.Release(ctx))
	})
}
