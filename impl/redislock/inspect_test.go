package redislock_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
)

// inspect returns the state of the lock, which must have so many holders.
func inspect(t *testing.T, i lock.Inspector, holders int) lock.State {
	t.Helper()
	state, err := i.Inspect(t.Context(), key)
	if err != nil || len(state.Holders) != holders {
		t.Fatalf("Inspect = %+v, %v; want %d holders", state, err, holders)
	}
	return state
}

func freeIs(t *testing.T, i lock.Inspector, h lock.Holder, want error) {
	t.Helper()
	if err := i.Free(t.Context(), key, h); !errors.Is(err, want) {
		t.Fatalf("Free = %v, want %v", err, want)
	}
}

func checkLost(t *testing.T, lease lock.Lease) {
	t.Helper()
	if err := lease.(lock.Renewer).Renew(t.Context()); !errors.Is(err, lock.ErrNotHeld) || !errors.Is(lease.Err(), lock.ErrLost) {
		t.Errorf("Renew = %v and Err = %v, want ErrNotHeld and ErrLost", err, lease.Err())
	}
}

// onExclusiveKinds runs a test on each store for each kind of exclusive lock.
func onExclusiveKinds(t *testing.T, test func(t *testing.T, s *store, kind string, build func() lock.Locker)) {
	for _, kind := range []string{"mutex", "fenced", "reentrant", "semaphore", "writer", "fair"} {
		t.Run(kind, func(t *testing.T) {
			onEachStore(t, func(t *testing.T, s *store) {
				test(t, s, kind, func() lock.Locker {
					if kind == "fair" {
						l, _ := locker(s, redislock.NewFair, redislock.Config{Fencing: true})
						return l
					}
					rdb, _ := s.client()
					return s.lockerOn(rdb, kind)
				})
			})
		})
	}
}

func TestFree_everyKind(t *testing.T) {
	onExclusiveKinds(t, func(t *testing.T, s *store, kind string, build func() lock.Locker) {
		operator, _ := s.mutex(redislock.Config{Fencing: true})
		inspect(t, operator, 0)
		lease := acquire(t, build(), lock.WithTTL(time.Hour))
		waiting := start(t.Context(), build())
		eventually(t, "the waiter is listed", func() bool { return len(inspect(t, operator, 1).Waiters) == 1 })
		state := inspect(t, operator, 1)
		h := state.Holders[0]
		token, fenced := lease.Token()
		if h.Owner != lease.Owner() || h.Token != token || h.HasToken != fenced || !h.HasRemaining || h.Remaining.Round(10*time.Minute) != time.Hour {
			t.Errorf("holder %+v, want %s with token %d for an hour", h, lease.Owner(), token)
		}

		freeIs(t, operator, h, nil)
		next := waiting.granted(t)
		if state.Waiters[0] != next.Owner() || state.WaitersKnown != (kind == "fair") {
			t.Errorf("state %+v, want the waiter %s", state, next.Owner())
		}
		if later, _ := next.Token(); fenced && later <= token {
			t.Errorf("token %d follows %d", later, token)
		}
		checkLost(t, lease)
		freeIs(t, operator, h, lock.ErrNotHeld)
		if waiters := inspect(t, operator, 1).Waiters; len(waiters) > 0 {
			t.Errorf("waiters %v, want none", waiters)
		}
		release(t, next)
		s.checkNothingLeft()
	})
}

func TestFree_oneOfSeveralHolders(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		rw, _ := locker(s, redislock.NewReadWrite, redislock.Config{})
		permits, _ := redislock.NewSemaphore(s.admin, 2, redislock.Config{})
		for _, l := range []lock.Locker{rw.Reader(), permits} {
			freed, kept := acquire(t, l), acquire(t, l)
			holders := inspect(t, permits, 2).Holders
			freeIs(t, permits, holders[slices.IndexFunc(holders, func(h lock.Holder) bool { return h.Owner == freed.Owner() })], nil)
			checkLost(t, freed)
			release(t, kept)
		}
	})
}

func TestFree_tokenCounter(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		const counter = "{a}:token"
		operator, _ := s.mutex(redislock.Config{})
		s.admin.Set(t.Context(), counter, 7, 0)
		err := operator.Free(t.Context(), counter, lock.Holder{ID: "7"})
		if left := s.admin.Get(t.Context(), counter).Val(); !errors.Is(err, lock.ErrInvalid) || left != "7" {
			t.Errorf("Free = %v and the counter is %q, want ErrInvalid and 7", err, left)
		}
	})
}

func TestFree_reentrantOwner(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		l, _ := locker(s, redislock.NewReentrant, redislock.Config{})
		me := lock.WithOwner("job:7")
		outer, inner := acquire(t, l, me), acquire(t, l, me)
		h := inspect(t, l, 1).Holders[0]
		if h.Owner != "job:7" || h.Detail != "hold count 2" {
			t.Errorf("holder %+v, want job:7 with two holds", h)
		}
		freeIs(t, l, h, nil)
		checkLost(t, outer)
		checkLost(t, inner)
		again := acquire(t, l, me)
		freeIs(t, l, h, lock.ErrNotHeld)
		release(t, again)
	})
}

func TestInspect_foreignKeys(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		m, _ := s.mutex(redislock.Config{})
		s.admin.HSet(t.Context(), "user", "name", "Ann", "age", 30)
		s.admin.RPush(t.Context(), "jobs", 1)
		for _, key := range []string{"user", "jobs", ""} {
			if _, err := m.Inspect(t.Context(), key); !errors.Is(err, lock.ErrInvalid) {
				t.Errorf("Inspect(%q) = %v, want ErrInvalid", key, err)
			}
		}
		s.admin.Set(t.Context(), key, "stuck", 0)
		if h := inspect(t, m, 1).Holders[0]; h.HasRemaining || h.Detail != "the key never expires" {
			t.Errorf("holder %+v, want one without an end", h)
		}
	})
}

func TestFree_redlock(t *testing.T) {
	onFiveNodes(t, func(t *testing.T, all nodes) {
		l, _ := all.redlock(patient)
		operator, wires := all.redlock(patient)
		all[4].admin.Set(t.Context(), key, "stray", long)
		lease := acquire(t, l)
		down(wires, 3)
		if _, err := operator.Inspect(t.Context(), key); err == nil {
			t.Error("Inspect succeeded without a majority")
		}
		down(wires, 1)
		h := inspect(t, operator, 2).Holders[0]
		if h.Owner != lease.Owner() || h.Detail != "on 3 of 5 servers" {
			t.Errorf("holder %+v, want %s on 3 servers", h, lease.Owner())
		}
		freeIs(t, operator, h, nil)
		checkLost(t, lease)
		freeIs(t, operator, h, lock.ErrNotHeld)
		if all.owned("stray") != 1 {
			t.Error("another owner's key was freed")
		}
		down(wires, 3)
		freeIs(t, operator, h, lock.ErrUnknownOutcome)
	})
}

func TestInspect_ordinarySortedSet(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, s *store) {
		s.admin.Do(t.Context(), "ZADD", key, 9999999999999, "bob")
		m, _ := s.mutex(redislock.Config{})
		if state, err := m.Inspect(t.Context(), key); !errors.Is(err, lock.ErrInvalid) {
			t.Errorf("Inspect = %v, %v; want ErrInvalid", state, err)
		}
	})
}

func TestInspect_redlockMinority(t *testing.T) {
	fiveInVirtualTime(t, func(t *testing.T, all nodes) {
		operator, wires := all.redlock(patient)
		all[3].admin.Set(t.Context(), key, "A", 3*time.Minute)
		all[4].admin.Set(t.Context(), key, "A", 2*time.Minute)
		if h := inspect(t, operator, 1).Holders[0]; !h.Minority {
			t.Errorf("holder %+v, want a minority", h)
		}
		down(wires, 1)
		if h := inspect(t, operator, 1).Holders[0]; h.Minority || h.Detail != "on 2 of 5 servers, and perhaps on 1 without an answer" {
			t.Errorf("holder %+v, want one that may have a majority", h)
		}
		all[1].admin.Set(t.Context(), key, "A", time.Hour)
		all[2].admin.Set(t.Context(), key, "A", time.Hour)
		if h := inspect(t, operator, 1).Holders[0]; h.Minority || h.Remaining != 3*time.Minute {
			t.Errorf("holder %+v, want one that loses its majority in 3m", h)
		}
	})
}
