package redislock_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

const lineKey = "{" + key + "}:waiters"

// lined builds each kind of lock whose waiters stand in a line.
var lined = map[string]func(redislock.Client) (lock.Locker, error){
	"mutex": func(c redislock.Client) (lock.Locker, error) { return redislock.New(c, redislock.Config{}) },
	"fenced": func(c redislock.Client) (lock.Locker, error) {
		return redislock.New(c, redislock.Config{Fencing: true})
	},
	"reentrant": func(c redislock.Client) (lock.Locker, error) { return redislock.NewReentrant(c, redislock.Config{}) },
	"semaphore": func(c redislock.Client) (lock.Locker, error) { return redislock.NewSemaphore(c, 1, redislock.Config{}) },
	"writer": func(c redislock.Client) (lock.Locker, error) {
		rw, err := redislock.NewReadWrite(c, redislock.Config{})
		if err != nil {
			return nil, err
		}
		return rw.Writer(), nil
	},
}

func (s *store) lockerOn(rdb redislock.Client, kind string) lock.Locker {
	s.t.Helper()
	l, err := lined[kind](rdb)
	if err != nil {
		s.t.Fatal(err)
	}
	return l
}

// joinLine starts an Acquire and returns once it stands in the line.
func (s *store) joinLine(ctx context.Context, l lock.Locker, opts ...lock.Option) *acquisition {
	s.t.Helper()
	s.settle() // the message of an earlier release would wake the new waiter
	before := s.admin.ZCard(ctx, lineKey).Val()
	a := start(ctx, l, opts...)
	eventually(s.t, "the waiter lines up", func() bool { return s.admin.ZCard(ctx, lineKey).Val() > before })
	s.settle()
	return a
}

func TestRelease_wakesOneWaiter(t *testing.T) {
	for kind := range lined {
		// A short hold costs the grant and the release; a long one also the deputy's check.
		for hold, perGrant := range map[time.Duration]int{time.Millisecond: 2, 300 * time.Millisecond: 3} {
			t.Run(kind+"/"+hold.String(), func(t *testing.T) {
				inVirtualTime(t, func(t *testing.T, s *store) {
					lease := acquire(t, s.lockerOn(s.admin, kind))
					var waiters []*acquisition
					var wires []*wire
					for range 10 {
						rdb, w := s.client()
						waiters, wires = append(waiters, s.joinLine(t.Context(), s.lockerOn(rdb, kind))), append(wires, w)
						w.forget()
					}
					for i, next := range waiters {
						released := time.Now()
						release(t, lease)
						lease = next.granted(t)
						if time.Since(released) != 0 {
							t.Errorf("waiter %d was granted after %v", i, time.Since(released))
						}
						<-time.After(hold)
					}
					release(t, lease)
					for i, w := range wires {
						if sent := w.requests(); len(sent) > perGrant {
							t.Errorf("waiter %d sent %v, want at most %d requests", i, sent, perGrant)
						}
					}
					if s.admin.Exists(t.Context(), lineKey).Val() != 0 {
						t.Error("the line is left behind")
					}
				})
			})
		}
	}
}

func TestRelease_deadWaiters(t *testing.T) {
	for _, dead := range []int{1, 2, 100} {
		inVirtualTime(t, func(t *testing.T, s *store) {
			m, _ := s.mutex(redislock.Config{})
			lease := acquire(t, m)
			for i := range dead {
				s.admin.ZAdd(t.Context(), lineKey, redis.Z{Score: float64(i), Member: fmt.Sprint("dead", i)})
			}
			s.admin.PExpire(t.Context(), lineKey, long)
			var wg sync.WaitGroup
			for range 3 {
				a := s.joinLine(t.Context(), m)
				wg.Go(func() {
					<-a.done
					if a.err != nil || a.lease.Release(t.Context()) != nil {
						t.Errorf("Acquire = %v, or its release failed", a.err)
					}
				})
			}
			released := time.Now()
			release(t, lease)
			wg.Wait()
			if took := time.Since(released); took > 200*time.Millisecond {
				t.Errorf("%d dead waiters delayed three living ones by %v", dead, took)
			}
		})
	}
}

// The waiters know only the first holder's long lease until the deputy tells them.
func TestAcquire_successorWithAShortLeaseDies(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, s *store) {
		m, _ := s.mutex(redislock.Config{})
		lease := acquire(t, m)
		dying := s.joinLine(t.Context(), m, lock.WithFixedLease(time.Second))
		impatient, cancel := context.WithTimeout(t.Context(), 500*time.Millisecond)
		defer cancel()
		s.joinLine(impatient, m)
		last := s.joinLine(t.Context(), m)
		release(t, lease)
		expiry := dying.granted(t).Deadline()
		release(t, last.granted(t))
		if late := time.Since(expiry); late > 2*time.Millisecond {
			t.Errorf("granted %v after the lease had ended", late)
		}
	})
}

func TestAcquire_waitersShareOneConnection(t *testing.T) {
	onRealServer(t, func(t *testing.T, s *store, _ *realserver.RedisServer) {
		rdb, w := s.client()
		ctx, cancel := context.WithCancel(t.Context())
		var wg sync.WaitGroup
		const waiters = 200
		for i := range waiters {
			l, key := s.lockerOn(rdb, "mutex"), fmt.Sprint("key", i%20)
			s.admin.Set(ctx, key, "holder", 0)
			wg.Go(func() { _, _ = l.Acquire(ctx, key) })
		}
		connections := func() int {
			list, _ := s.admin.Do(t.Context(), "CLIENT", "LIST", "TYPE", "pubsub").Text()
			return strings.Count(list, "\n")
		}
		eventually(t, "all wait", func() bool { return w.count("wait.lua") >= waiters })
		if n := connections(); n != 1 {
			t.Errorf("%d subscriber connections, want 1", n)
		}
		cancel()
		wg.Wait()
		eventually(t, "the connection is closed", func() bool { return connections() == 0 })
	})
}

func TestAcquire_busyLockKeepsItsSubscription(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, s *store) {
		a, _ := s.mutex(redislock.Config{})
		b, w := s.mutex(redislock.Config{})
		for range 3 {
			w.forget()
			lease := acquire(t, a)
			next := s.joinLine(t.Context(), b)
			release(t, lease)
			release(t, next.granted(t))
		}
		if got, want := w.requests(), []string{"SET", "wait.lua", "SET", "release.lua"}; !slices.Equal(got, want) || s.subscribers(key) != 1 {
			t.Errorf("sent %v with %d subscribers, want %v with 1", got, s.subscribers(key), want)
		}
		eventually(t, "the idle subscription ends", func() bool { return s.subscribers(key) == 0 })
	})
}

func TestAcquire_restrictedUser(t *testing.T) {
	const commands = "+info +evalsha +eval +set +get +del +exists +pttl +pexpire +zadd +zrange +zrank +zrem +publish +subscribe +unsubscribe "
	for name, c := range map[string]struct{ rights, warning string }{
		"documented rights":   {commands + "~lock:* ~{lock:* &{lock:*", ""},
		"only the lock's key": {"+@all ~lock:* &*", "wakes all waiters"},
		"no sorted sets":      {"+@all -@sortedset ~* &*", "wakes all waiters"},
		"no channels":         {"+@all ~* resetchannels", "cannot subscribe"},
	} {
		t.Run(name, func(t *testing.T) {
			onRealServer(t, func(t *testing.T, s *store, _ *realserver.RedisServer) {
				s = s.as(t, c.rights)
				a, _ := s.mutex(redislock.Config{TTL: long})
				b, w := s.mutex(redislock.Config{TTL: long, Poll: time.Hour})
				lease := acquire(t, a)
				var warned warnings
				next := start(t.Context(), b, lock.WithObserver(&warned))
				eventually(t, "it waits", func() bool { return w.count("wait.lua") > 0 && strings.Contains(warned.text(), c.warning) })
				release(t, lease)
				release(t, next.granted(t))
				if c.warning == "" && warned.text() != "" {
					t.Errorf("warning %q", warned.text())
				}
			})
		})
	}
}
