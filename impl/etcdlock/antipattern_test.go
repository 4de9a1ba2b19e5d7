package etcdlock_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/etcdlock/antipattern"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// maker builds a lock; all of them take the same arguments.
type maker func(etcdlock.Store, etcdlock.Config) (lock.Locker, error)

func as[L lock.Locker](construct func(etcdlock.Store, etcdlock.Config) (L, error)) maker {
	return func(s etcdlock.Store, cfg etcdlock.Config) (lock.Locker, error) { return construct(s, cfg) }
}

var (
	correct             = as(etcdlock.NewOnStore)
	herdWatch           = as(antipattern.NewHerdWatch)
	watchGap            = as(antipattern.NewWatchGap)
	watchPast           = as(antipattern.NewWatchPast)
	grantedWithoutKey   = as(antipattern.NewGrantedWithoutKey)
	unconditionalDelete = as(antipattern.NewUnconditionalDelete)
	ignoreKeepAlive     = as(antipattern.NewIgnoreKeepAlive)
)

var wrongLocks = map[string]maker{
	"HerdWatch": herdWatch, "WatchGap": watchGap, "WatchPast": watchPast, "GrantedWithoutKey": grantedWithoutKey,
	"UnconditionalDelete": unconditionalDelete, "IgnoreKeepAlive": ignoreKeepAlive,
}

const key = "lock:order:1"

// wrongWorld is a world whose locks are built by a maker and use one key.
type wrongWorld struct{ *world }

func inWrongWorld(t *testing.T, test func(*testing.T, *wrongWorld)) {
	inVirtualTime(t, func(t *testing.T, w *world) { test(t, &wrongWorld{w}) })
}

// spy is a store of one client: it counts, and can be made to act before a
// watch is opened.
type spy struct {
	etcdlock.Store
	txns, watches, keepAlives atomic.Int32
	beforeWatch               func()
}

func (s *spy) Txn(ctx context.Context, txn etcdlock.Txn) (etcdlock.Result, error) {
	defer s.txns.Add(1)
	return s.Store.Txn(ctx, txn)
}

func (s *spy) Watch(ctx context.Context, key string) (etcdlock.Watch, error) {
	if s.beforeWatch != nil {
		s.beforeWatch()
	}
	defer s.watches.Add(1)
	return s.Store.Watch(ctx, key)
}

func (s *spy) WatchFrom(ctx context.Context, key string, revision int64) (etcdlock.Watch, error) {
	if s.beforeWatch != nil {
		s.beforeWatch()
	}
	defer s.watches.Add(1)
	return s.Store.(antipattern.PastStore).WatchFrom(ctx, key, revision)
}

func (s *spy) KeepAlive(ctx context.Context, id etcdlock.LeaseID) (time.Duration, error) {
	defer s.keepAlives.Add(1)
	return s.Store.KeepAlive(ctx, id)
}

// lock makes a lock of the given kind and the spy on its requests.
func (w *wrongWorld) lock(construct maker, cfg etcdlock.Config) (lock.Locker, *spy) {
	w.t.Helper()
	s := &spy{Store: etcdlock.NewStore(w.client)}
	l, err := construct(s, cfg)
	if err != nil {
		w.t.Fatal(err)
	}
	if c, ok := l.(interface{ Close() error }); ok {
		w.t.Cleanup(func() { c.Close() })
	}
	return l, s
}

func (w *wrongWorld) acquire(l lock.Locker) lock.Lease {
	w.t.Helper()
	ctx, cancel := context.WithTimeout(w.t.Context(), 20*time.Second)
	defer cancel()
	lease, err := l.Acquire(ctx, key)
	if err != nil {
		w.t.Fatal(err)
	}
	return lease
}

func (w *wrongWorld) release(lease lock.Lease) {
	w.t.Helper()
	if err := lease.Release(context.Background()); err != nil {
		w.t.Errorf("Release = %v", err)
	}
}

// wait starts an Acquire and returns once it has opened its watch and looked
// again.
func (w *wrongWorld) wait(ctx context.Context, l lock.Locker, s *spy, looks int32) <-chan result {
	w.t.Helper()
	out := make(chan result, 1)
	go func() {
		lease, err := l.Acquire(ctx, key)
		out <- result{lease, err}
	}()
	w.eventually("the waiter is settled", func() bool { return s.watches.Load() == 1 && s.txns.Load() == looks })
	return out
}

func (w *wrongWorld) granted(c <-chan result) lock.Lease {
	w.t.Helper()
	select {
	case r := <-c:
		if r.err != nil {
			w.t.Fatal(r.err)
		}
		return r.lease
	case <-time.After(20 * time.Second):
		w.t.Fatal("the waiter was not granted the lock")
		return nil
	}
}

// keys lists the keys of the lock with the leases that they are bound to.
func (w *wrongWorld) keys() map[string]clientv3.LeaseID {
	w.t.Helper()
	res, err := w.client.Get(context.Background(), key, clientv3.WithPrefix())
	if err != nil {
		w.t.Fatal(err)
	}
	out := map[string]clientv3.LeaseID{}
	for _, kv := range res.Kvs {
		out[string(kv.Key)] = clientv3.LeaseID(kv.Lease)
	}
	return out
}

// expire ends the leases of all keys but those given.
func (w *wrongWorld) expire(except map[string]clientv3.LeaseID) {
	w.t.Helper()
	for name, id := range w.keys() {
		if _, spared := except[name]; spared {
			continue
		}
		if _, err := w.client.Revoke(context.Background(), id); err != nil {
			w.t.Fatal(err)
		}
	}
}

// Each is a working lock as long as nothing goes wrong, and cleans up.
func TestWithoutFaultsEachIsALock(t *testing.T) {
	t.Parallel()
	for name, construct := range wrongLocks {
		t.Run(name, func(t *testing.T) {
			inWrongWorld(t, func(t *testing.T, w *wrongWorld) {
				l, _ := w.lock(construct, etcdlock.Config{})
				a := w.acquire(l)
				if _, err := l.TryAcquire(t.Context(), key); !errors.Is(err, lock.ErrNotAcquired) {
					t.Errorf("TryAcquire of a held lock = %v, want ErrNotAcquired", err)
				}
				// A context that ends during a request is a fault: it can leave a lease behind.
				ctx, cancel := context.WithCancel(t.Context())
				quitter, requests := w.lock(construct, etcdlock.Config{})
				quitting := w.wait(ctx, quitter, requests, looks(name))
				cancel()
				if err := (<-quitting).err; !errors.Is(err, lock.ErrNotAcquired) || !errors.Is(err, context.Canceled) {
					t.Errorf("Acquire of a held lock = %v, want ErrNotAcquired and Canceled", err)
				}
				if got := len(w.keys()); got != 1 {
					t.Errorf("%d keys after a refused and a cancelled call, want the holder's", got)
				}
				second, spy := w.lock(construct, etcdlock.Config{})
				waiting := w.wait(t.Context(), second, spy, looks(name))
				w.release(a)
				b := w.granted(waiting)
				ta, _ := a.Token()
				if tb, ok := b.Token(); !ok || tb <= ta {
					t.Errorf("tokens %d, then %d: they must grow", ta, tb)
				}
				w.release(b)
				leases, err := w.client.Leases(t.Context())
				if err != nil {
					t.Fatal(err)
				}
				if len(w.keys()) != 0 || len(leases.Leases) != 0 {
					t.Errorf("left behind: keys %v, leases %v", w.keys(), leases.Leases)
				}
			})
		})
	}
}

// looks is how many transactions a waiter of the kind sends until it waits.
func looks(name string) int32 {
	switch name {
	case "WatchGap", "WatchPast":
		return 1
	case "GrantedWithoutKey":
		return 3
	}
	return 2
}

func TestEachRefusesWhatItDoesNotSupport(t *testing.T) {
	t.Parallel()
	inWrongWorld(t, func(t *testing.T, w *wrongWorld) {
		for name, construct := range wrongLocks {
			l, _ := w.lock(construct, etcdlock.Config{})
			for _, opt := range []lock.Option{lock.WithOwner("me"), lock.WithFixedLease(time.Second)} {
				if _, err := l.Acquire(t.Context(), key, opt); !errors.Is(err, lock.ErrInvalid) {
					t.Errorf("%s: Acquire = %v, want ErrInvalid", name, err)
				}
			}
			if _, err := l.TryAcquire(t.Context(), ""); !errors.Is(err, lock.ErrInvalid) {
				t.Errorf("%s: TryAcquire without a key = %v, want ErrInvalid", name, err)
			}
			if _, err := construct(etcdlock.NewStore(w.client), etcdlock.Config{TTL: 1}); !errors.Is(err, lock.ErrInvalid) {
				t.Errorf("%s: a TTL of 1ns = %v, want ErrInvalid", name, err)
			}
		}
	})
}
