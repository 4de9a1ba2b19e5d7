package redislock_test

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/fencing"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
)

// ahead is a counter that no server's clock has reached, so that its tokens go up by one.
// raiseToken and checkToken count from it.
const ahead = 4_000_000_000_000_000

func token(t *testing.T, lease lock.Lease) lock.Token {
	t.Helper()
	got, ok := lease.Token()
	if !ok {
		t.Fatal("the lease has no token")
	}
	return got
}

func TestTokensGrowFromGrantToGrant(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		a, _ := s.mutex(redislock.Config{TTL: long, Fencing: true})
		b, _ := s.mutex(redislock.Config{TTL: short, Fencing: true, NoRenew: true})
		last := lock.Token(0)
		for i, m := range []lock.Locker{a, b, b, a} { // b's leases end by time
			lease := acquire(t, m)
			if got := token(t, lease); got <= last {
				t.Errorf("grant %d has token %d after %d", i, got, last)
			}
			last = token(t, lease)
			if m == lock.Locker(a) {
				release(t, lease)
			}
		}
		if ttl := s.pttl("{" + key + "}:token"); ttl != -1 {
			t.Errorf("the token counter has PTTL %v, want none", ttl)
		}
	})
}

func TestRefusedAttemptsCostNoToken(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		m, _ := s.mutex(redislock.Config{TTL: long, Fencing: true})
		raiseToken(t, s, 0)
		first := acquire(t, m)
		for range 3 {
			if _, err := m.TryAcquire(t.Context(), key); !errors.Is(err, lock.ErrNotAcquired) {
				t.Fatalf("TryAcquire = %v, want ErrNotAcquired", err)
			}
		}
		release(t, first)
		second := acquire(t, m)
		if token(t, second) != token(t, first)+1 {
			t.Errorf("tokens %d, then %d", token(t, first), token(t, second))
		}
		release(t, second)
	})
}

func TestACounterThatFailsGrantsNothing(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		s.admin.Set(t.Context(), "{"+key+"}:token", "not a number", 0)
		m, _ := s.mutex(redislock.Config{TTL: long, Fencing: true})
		_, err := m.Acquire(t.Context(), key)
		if !errors.Is(err, lock.ErrNotAcquired) || errors.Is(err, lock.ErrUnknownOutcome) {
			t.Errorf("Acquire = %v, want ErrNotAcquired", err)
		}
		if s.owner(key) != "" {
			t.Errorf("left behind: %q", s.owner(key))
		}
	})
}

func TestWithoutFencingThereIsNoToken(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		m, _ := s.mutex(redislock.Config{TTL: long})
		lease := acquire(t, m)
		if got, ok := lease.Token(); ok {
			t.Errorf("token %d without Fencing", got)
		}
		release(t, lease)
		if keys := s.admin.Keys(t.Context(), "*").Val(); len(keys) != 0 {
			t.Errorf("left behind: %v", keys)
		}
	})
}

func TestAStaleHolderIsRefusedByTheResource(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		a, _ := s.mutex(redislock.Config{TTL: short, Fencing: true, NoRenew: true})
		b, _ := s.mutex(redislock.Config{TTL: long, Fencing: true})
		stock := fencing.NewResource(map[string]int64{"stock": 10})
		stale := acquire(t, a)
		lease := acquire(t, b)
		if err := stock.Write("stock", 7, token(t, lease)); err != nil {
			t.Errorf("write of the holder = %v", err)
		}
		if err := stock.Write("stock", 9, token(t, stale)); !errors.Is(err, fencing.ErrStale) {
			t.Errorf("write of the stale holder = %v, want ErrStale", err)
		}
		if got := stock.Read("stock"); got != 7 {
			t.Errorf("stock = %d, want the holder's 7", got)
		}
		release(t, lease)
	})
}

func TestNamesOfKeysCanBeChosen(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		m, _ := s.mutex(redislock.Config{
			TTL: long, Fencing: true,
			TokenKey: func(key string) string { return "tokens/" + key },
			Channel:  func(key string) string { return "news/" + key },
			NewOwner: func() string { return "the owner" },
		})
		news := s.admin.Subscribe(t.Context(), "news/"+key)
		defer news.Close()
		if _, err := news.Receive(t.Context()); err != nil {
			t.Fatal(err)
		}
		lease := acquire(t, m)
		if got := s.admin.Get(t.Context(), "tokens/"+key).Val(); got != fmt.Sprint(token(t, lease)) || s.owner(key) != "the owner" {
			t.Errorf("counter %q, owner %q", got, s.owner(key))
		}
		release(t, lease)
		if msg, err := news.ReceiveMessage(t.Context()); err != nil || msg.Channel != "news/"+key {
			t.Errorf("announcement = %v, %v", msg, err)
		}
	})
}

func TestRaiseToken(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		cfg := redislock.Config{TTL: long, Fencing: true, Clock: s.clock, TokenKey: func(key string) string { return "n:" + key }}
		m, _ := s.mutex(cfg)
		const high = 1<<52 - 1
		for _, step := range []struct{ floor, counter lock.Token }{{ahead, ahead}, {7, ahead + 1}, {0, ahead + 2}, {high, high}, {100, high + 1}} {
			if got, err := redislock.RaiseToken(t.Context(), s.admin, cfg, key, step.floor); got != step.counter || err != nil {
				t.Fatalf("RaiseToken(%d) = %d, %v; want %d", step.floor, got, err, step.counter)
			}
			lease := granted(t, m)
			if got := token(t, lease); got != step.counter+1 {
				t.Errorf("after RaiseToken(%d): token %d, want %d", step.floor, got, step.counter+1)
			}
			release(t, lease)
		}
		for key, floor := range map[string]lock.Token{"": 1, key: 1 << 53} {
			if _, err := redislock.RaiseToken(t.Context(), s.admin, cfg, key, floor); !errors.Is(err, lock.ErrInvalid) {
				t.Errorf("RaiseToken(%q, %d) = %v, want ErrInvalid", key, floor, err)
			}
		}
		s.admin.Set(t.Context(), "n:other", "data", 0)
		if _, err := redislock.RaiseToken(t.Context(), s.admin, cfg, "other", 1); err == nil || s.owner("n:other") != "data" {
			t.Errorf("RaiseToken = %v, and the key holds %q; want an error and the data", err, s.owner("n:other"))
		}
	})
}

func raiseToken(t *testing.T, s *store, floor lock.Token) {
	t.Helper()
	if _, err := redislock.RaiseToken(t.Context(), s.admin, redislock.Config{Clock: s.clock}, key, ahead+floor); err != nil {
		t.Fatal(err)
	}
}

func checkToken(t *testing.T, lease lock.Lease, want lock.Token) lock.Lease {
	t.Helper()
	if got := token(t, lease); got != ahead+want {
		t.Errorf("token %d, want %d", got, ahead+want)
	}
	return lease
}

func TestRaiseToken_holdKeepsItsToken(t *testing.T) {
	const high = 1<<52 - 1 - ahead
	onEachStore(t, func(t *testing.T, s *store) {
		cfg := redislock.Config{TTL: long, Fencing: true, Clock: s.clock}
		preferring := cfg
		preferring.PreferWriters = true
		for kind, l := range map[string]lock.Locker{
			"reentrant":        must(redislock.NewReentrant(s.admin, cfg)),
			"writer":           must(redislock.NewReadWrite(s.admin, cfg)).Writer(),
			"preferred writer": must(redislock.NewReadWrite(s.admin, preferring)).Writer(),
		} {
			t.Log(kind)
			s.admin.FlushAll(t.Context())
			enter := func(want lock.Token) lock.Lease { return checkToken(t, acquire(t, l, lock.WithOwner("me")), want) }
			raiseToken(t, s, 0)
			last := enter(1)
			for _, floor := range []lock.Token{500, 400, high} {
				raiseToken(t, s, floor)
				next := enter(1)
				release(t, last) // the token outlasts the hold that drew it
				last = next
				state, err := l.(lock.Inspector).Inspect(t.Context(), key)
				if err != nil || len(state.Holders) != 1 || state.Holders[0].Token != ahead+1 {
					t.Errorf("Inspect = %+v, %v; want one holder with token 1", state, err)
				}
			}
			release(t, last)
			first, second := enter(high+1), enter(high+1)
			release(t, first)
			release(t, second)
		}
	})
}

// A proxy may repeat a request whose reply it has lost.
func TestRaiseToken_betweenTwoCopiesOfAFairGrant(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		l, w := locker(s, redislock.NewFair, redislock.Config{TTL: long, Fencing: true})
		w.fail(func(_ context.Context, name string, send func() error) error {
			if name == "fair_acquire.lua" && send() == nil {
				raiseToken(t, s, 500)
			}
			return send()
		})
		raiseToken(t, s, 0)
		release(t, checkToken(t, granted(t, l), 1))
	})
}

func TestReentrant_tokenOfAHold(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		l, _ := locker(s, redislock.NewReentrant, redislock.Config{TTL: long, Fencing: true})
		enter := func(want lock.Token) { release(t, checkToken(t, granted(t, l, lock.WithOwner("me")), want)) }

		raiseToken(t, s, 479)
		held := granted(t, l, lock.WithOwner("me"))
		s.admin.Del(t.Context(), "{"+key+"}:token") // evicted
		enter(480)
		raiseToken(t, s, 500)
		enter(480)
		release(t, held)

		s.admin.Incr(t.Context(), "{"+key+"}:token") // a grant as the released versions write it
		s.admin.HSet(t.Context(), key, "me", 1, "me:old", 1)
		s.admin.PExpire(t.Context(), key, long)
		enter(501)
		raiseToken(t, s, 600)
		enter(501)
	})
}

func TestReadWrite_tokenOfAHold(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		cfg := redislock.Config{TTL: long, Fencing: true, Clock: s.clock}
		rw := must(redislock.NewReadWrite(s.admin, cfg))
		closeWithTest(t, rw)
		enter := func(want lock.Token) lock.Lease {
			t.Helper()
			return checkToken(t, granted(t, rw.Writer(), lock.WithOwner("me")), want)
		}

		raiseToken(t, s, 479)
		first := enter(480)
		s.admin.Del(t.Context(), "{"+key+"}:token") // evicted
		second := enter(480)
		release(t, first)
		if err := second.(lock.Renewer).Renew(t.Context()); err != nil {
			t.Fatal(err)
		}
		if _, err := rw.Reader().TryAcquire(t.Context(), key); !errors.Is(err, lock.ErrHeld) {
			t.Errorf("TryAcquire = %v, want ErrHeld", err)
		}
		raiseToken(t, s, 500)
		release(t, enter(480))
		release(t, second)
		if s.admin.Exists(t.Context(), key).Val() != 0 {
			t.Error("the last release has left the key behind")
		}

		enter(501)
		operator := rw.Writer().(lock.Inspector)
		if err := operator.Free(t.Context(), key, must(operator.Inspect(t.Context(), key)).Holders[0]); err != nil {
			t.Fatal(err)
		}
		enter(502)
		enter(502)

		s.admin.ZRemRangeByScore(t.Context(), key, "-inf", "1") // as the scripts of released versions do
		raiseToken(t, s, 600)
		enter(502)
	})
}

func TestFair_counterLostBetweenTwoCopiesOfAGrant(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		l, w := locker(s, redislock.NewFair, redislock.Config{TTL: long, Fencing: true})
		w.fail(func(ctx context.Context, name string, send func() error) error {
			if name == "fair_acquire.lua" && send() == nil {
				s.admin.Del(ctx, "{"+key+"}:token")
			}
			return send()
		})
		began := lock.Token(s.admin.Time(t.Context()).Val().UnixMicro())
		if got := token(t, granted(t, l)); got < began {
			t.Errorf("token %d, want at least the server's time %d", got, began)
		}
	})
}
