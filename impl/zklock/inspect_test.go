package zklock_test

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	gozk "github.com/go-zookeeper/zk"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

func (w world) inspect(i lock.Inspector, holders, waiters int) []lock.Holder {
	w.Helper()
	s, err := i.Inspect(w.Context(), "k")
	if err != nil || len(s.Holders) != holders || len(s.Waiters) != waiters || !s.WaitersKnown {
		w.Fatalf("got %+v, %v; want %d holders and %d waiters", s, err, holders, waiters)
	}
	return s.Holders
}

func TestFree_holder(t *testing.T) {
	inBubble(t, func(t *testing.T, w world) {
		admin := w.process()
		w.inspect(admin, 0, 0)
		lease := w.acquire(w.process(), "k")
		next := w.begin(w.process(), "k")
		h := w.inspect(admin, 1, 1)[0]
		if token, _ := lease.Token(); h.Owner != lease.Owner() || h.Token != token {
			t.Errorf("holder %+v, want owner %s and token %d", h, lease.Owner(), token)
		}
		if err := admin.Free(t.Context(), "k", h); err != nil || !next.granted() {
			t.Fatalf("free: %v; next granted: %v", err, next.granted())
		}
		successor := w.inspect(admin, 1, 0)[0]
		for _, stale := range []lock.Holder{h, {}, {ID: "../k/" + successor.ID}, {ID: successor.ID, Token: h.Token, HasToken: true}} {
			if err := admin.Free(t.Context(), "k", stale); !errors.Is(err, lock.ErrNotHeld) {
				t.Errorf("free %+v: %v, want ErrNotHeld", stale, err)
			}
		}
		time.Sleep(sessionTimeout / 3)
		synctest.Wait()
		if !errors.Is(lease.Err(), lock.ErrLost) || isDone(next.lease) || successor.Token <= h.Token {
			t.Errorf("freed: %v, token %d; successor: %v, token %d", lease.Err(), h.Token, next.lease.Err(), successor.Token)
		}
		w.srv.SetFault(cutOnce(state.OpDelete))
		if err := admin.Free(t.Context(), "k", successor); !errors.Is(err, lock.ErrUnknownOutcome) {
			t.Errorf("free without a reply: %v, want ErrUnknownOutcome", err)
		}
	})
}

func TestInspect_sharedLocks(t *testing.T) {
	inBubble(t, func(t *testing.T, w world) {
		conn, me := w.process().conn, lock.WithOwner("me")
		rw := must(zklock.NewReadWrite(conn, zklock.Config{}))
		defer rw.Close()
		write := w.acquire(rw.Writer(), "k", me)
		w.acquire(rw.Reader(), "k", me)
		for _, side := range []lock.Locker{rw.Reader(), rw.Writer(), rw.Reader()} {
			w.begin(side, "k")
		}
		w.inspect(rw, 1, 3)
		w.release(write)
		w.inspect(rw, 2, 2)

		s := must(zklock.NewSemaphore(conn, 2, zklock.Config{Base: "/permits"}))
		defer s.Close()
		for range 3 {
			w.begin(s, "k")
		}
		w.inspect(s, 2, 1)
	})
}

// restrictedUser shows that the right to create below the base is all that a user needs.
func restrictedUser(t *testing.T, addr string) {
	admin, _, err := gozk.Connect([]string{addr}, limit, gozk.WithLogInfo(false))
	if err != nil {
		t.Fatal(err)
	}
	defer admin.Close()
	must(admin.Create("/app", nil, 0, gozk.DigestACL(gozk.PermCreate, "app", "secret")))
	must(admin.Create("/app2", nil, 0, gozk.DigestACL(gozk.PermAll&^gozk.PermCreate, "app", "secret")))
	must(admin.SetACL("/", gozk.DigestACL(gozk.PermAll, "admin", "other"), -1))
	for base, want := range map[string]error{"/app": nil, "/app2": zkconn.ErrRefused} {
		m := must(zklock.Open(t.Context(), "zk://app:secret@"+addr+base))
		defer m.Close()
		lease, err := m.Acquire(t.Context(), "k")
		if err == nil {
			err = errors.Join(lease.(lock.Renewer).Renew(t.Context()), lease.Release(t.Context()), second(m.Acquire(t.Context(), "k")),
				m.Free(t.Context(), "k", must(m.Inspect(t.Context(), "k")).Holders[0]))
		}
		if !errors.Is(err, want) {
			t.Errorf("below %s: %v, want %v", base, err, want)
		}
	}
}
