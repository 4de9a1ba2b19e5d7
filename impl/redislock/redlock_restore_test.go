package redislock_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

func TestRedlock_survivesRestartsInTurn(t *testing.T) {
	t.Parallel()
	servers := []*realserver.RedisServer{realserver.Redis(t), realserver.Redis(t), realserver.Redis(t)}
	open := func() *redislock.Redlock {
		var clients []redislock.Client
		for _, server := range servers {
			clients = append(clients, clientOf(t, server))
		}
		return must(redislock.NewRedlock(clients, unhurried))
	}
	lease := granted(t, open())
	defer release(t, lease)
	for i, server := range servers {
		server.Restart(t)
		refused(t, open())
		if err := lease.(lock.Renewer).Renew(t.Context()); err != nil {
			t.Fatalf("Renew after restart %d = %v", i+1, err)
		}
		if pttl := clientOf(t, server).PTTL(t.Context(), key).Val(); pttl < unhurried.TTL-time.Minute {
			t.Errorf("server %d has the key for %v, want a whole lease", i+1, pttl)
		}
	}
}

// onRestore holds a lock whose key the last server has lost. f decides about the SET that puts it back.
func onRestore(t *testing.T, all nodes, f func(send func() error) error) lock.Lease {
	l, wires := all.redlock(redislock.Config{NoRenew: true})
	lease := granted(t, l)
	all[4].admin.Del(t.Context(), key)
	wires[4].fail(func(_ context.Context, name string, send func() error) error {
		if name == "SET" {
			return f(send)
		}
		return send()
	})
	return lease
}

func TestRedlock_noKeyComesBackAfterRelease(t *testing.T) {
	t.Run("release during the restore", func(t *testing.T) {
		fiveInVirtualTime(t, func(t *testing.T, all nodes) {
			restoring := make(chan struct{})
			lease := onRestore(t, all, func(send func() error) error {
				close(restoring)
				<-time.After(10 * time.Millisecond)
				return send()
			})
			go func() { _ = lease.(lock.Renewer).Renew(t.Context()) }()
			<-restoring
			release(t, lease)
			<-time.After(20 * time.Millisecond)
			if n := all.owned(""); n != 5 {
				t.Errorf("free on %d servers, want 5", n)
			}
		})
	})
	t.Run("release during the vote", func(t *testing.T) {
		fiveInVirtualTime(t, func(t *testing.T, all nodes) {
			l, wires := all.redlock(redislock.Config{NoRenew: true})
			lease := granted(t, l)
			wires[4].fail(func(_ context.Context, name string, send func() error) error {
				if name == "renew.lua" {
					<-time.After(10 * time.Millisecond)
				}
				return send()
			})
			go func() { _ = lease.(lock.Renewer).Renew(t.Context()) }()
			synctest.Wait()
			release(t, lease)
			<-time.After(20 * time.Millisecond)
			if n := all.owned(""); n != 5 {
				t.Errorf("free on %d servers, want 5", n)
			}
		})
	})
}

func TestRedlock_unansweredRestoreLeavesNothingThatLasts(t *testing.T) {
	fiveInVirtualTime(t, func(t *testing.T, all nodes) {
		lease := onRestore(t, all, func(send func() error) error { return errors.Join(send(), errReset) })
		defer release(t, lease)
		if err := lease.(lock.Renewer).Renew(t.Context()); err != nil {
			t.Fatal(err)
		}
		if pttl := all[4].pttl(key); pttl <= 0 || pttl > 100*time.Millisecond {
			t.Errorf("the key lasts for %v, want at most 100ms", pttl)
		}
	})
}

// failOnce makes the next request of that name fail without being carried out.
func failOnce(w *wire, request string) {
	var failed atomic.Bool
	w.fail(func(_ context.Context, name string, send func() error) error {
		if name == request && !failed.Swap(true) {
			return context.DeadlineExceeded
		}
		return send()
	})
}

func TestRedlock_restartedServerIsSlow(t *testing.T) {
	for _, request := range []string{"renew.lua", "release.lua"} {
		t.Run(request, func(t *testing.T) {
			fiveInVirtualTime(t, func(t *testing.T, all nodes) {
				l, wires := all.redlock(redislock.Config{NoRenew: true})
				waiter, waiterWires := all.redlock(redislock.Config{})
				lease := granted(t, l)
				defer release(t, lease)
				all[4].admin.Del(t.Context(), key)
				failOnce(wires[4], request)
				failOnce(waiterWires[4], request)
				refused(t, waiter)
				if err := lease.(lock.Renewer).Renew(t.Context()); err != nil {
					t.Fatal(err)
				}
				refused(t, waiter)
				<-time.After(time.Second)
				if n := all.owned(lease.Owner()); n != 5 {
					t.Errorf("the holder has %d servers, want 5", n)
				}
			})
		})
	}
}

// contended holds a lock whose key on the last server belongs to a waiter for 200 ms, and renews it.
func contended(t *testing.T, all nodes) (*redislock.Redlock, lock.Lease, []*wire) {
	l, wires := all.redlock(redislock.Config{NoRenew: true})
	lease := granted(t, l)
	all[4].admin.Set(t.Context(), key, "waiter", 200*time.Millisecond)
	if err := lease.(lock.Renewer).Renew(t.Context()); err != nil {
		t.Fatal(err)
	}
	return l, lease, wires
}

func TestRedlock_restoreMeetsAWaiter(t *testing.T) {
	t.Run("it tries again", func(t *testing.T) {
		fiveInVirtualTime(t, func(t *testing.T, all nodes) {
			_, lease, _ := contended(t, all)
			defer release(t, lease)
			if owner := all[4].owner(key); owner != "waiter" {
				t.Errorf("the waiter's key went to %q", owner)
			}
			<-time.After(time.Second)
			if n := all.owned(lease.Owner()); n != 5 {
				t.Errorf("the holder has %d servers, want 5", n)
			}
		})
	})
	for name, free := range map[string]func(context.Context, *redislock.Redlock, lock.Lease) error{
		"Release": func(ctx context.Context, _ *redislock.Redlock, lease lock.Lease) error { return lease.Release(ctx) },
		"Close":   func(_ context.Context, l *redislock.Redlock, _ lock.Lease) error { return l.Close() },
		"ReleaseAs": func(ctx context.Context, l *redislock.Redlock, lease lock.Lease) error {
			return l.ReleaseAs(ctx, key, lease.Owner())
		},
	} {
		t.Run("it ends with "+name, func(t *testing.T) {
			fiveInVirtualTime(t, func(t *testing.T, all nodes) {
				l, lease, _ := contended(t, all)
				defer l.Close()
				if err := free(t.Context(), l, lease); err != nil {
					t.Fatal(err)
				}
				<-time.After(time.Second)
				if n := all.owned(""); n != 5 {
					t.Errorf("free on %d servers, want 5", n)
				}
			})
		})
	}
	t.Run("it gives up", func(t *testing.T) {
		fiveInVirtualTime(t, func(t *testing.T, all nodes) {
			_, lease, wires := contended(t, all)
			defer release(t, lease)
			all[4].admin.Set(t.Context(), key, "dead waiter", time.Hour)
			<-time.After(11 * time.Second)
			tries := wires[4].count("SET")
			<-time.After(11 * time.Second)
			if later := wires[4].count("SET"); tries > 200 || later != tries {
				t.Errorf("%d tries in a third of the TTL and %d in all, want at most 200 and no more", tries, later)
			}
		})
	})
	t.Run("the next renewal restores another server", func(t *testing.T) {
		fiveInVirtualTime(t, func(t *testing.T, all nodes) {
			_, lease, _ := contended(t, all)
			defer release(t, lease)
			all[0].admin.Del(t.Context(), key)
			if err := lease.(lock.Renewer).Renew(t.Context()); err != nil || all[0].owner(key) != lease.Owner() {
				t.Errorf("Renew = %v, and the first server has %q", err, all[0].owner(key))
			}
		})
	})
}
