package redislock_test

import (
	"context"
	"errors"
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
