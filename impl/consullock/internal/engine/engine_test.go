package engine

import (
	"context"
	"errors"
	"net/http"
	"testing"

	"github.com/hashicorp/consul/api"
	"go.uber.org/goleak"

	"github.com/lockstep-sim/lockstep/impl/embedded/consul"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// The locks themselves are tested in package consullock.
func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func newEngine(t *testing.T) (*Engine, *consul.Store) {
	store := consul.NewStore(consul.Options{})
	t.Cleanup(store.Close)
	client, err := api.NewClient(&api.Config{HttpClient: &http.Client{Transport: consul.Transport(store)}})
	if err != nil {
		t.Fatal(err)
	}
	en, err := New(API{client}, Config{})
	if err != nil {
		t.Fatal(err)
	}
	return en, store
}

func TestEngineForgetsWhatHasEnded(t *testing.T) {
	ctx := context.Background()
	en, store := newEngine(t)
	acquire := func() lock.Lease {
		t.Helper()
		lease, err := en.Acquire(ctx, "k", OneKey("k"), true, nil)
		if err != nil {
			t.Fatal(err)
		}
		return lease
	}
	if err := acquire().Release(ctx); err != nil {
		t.Fatal(err)
	}
	shared := func() *session {
		s, _, _ := en.shared.Get(en.clk, func(*session) bool { return true })
		return s
	}
	if len(shared().holds) != 0 || len(en.queues) != 0 {
		t.Errorf("%d leases and %d calls are kept after the release", len(shared().holds), len(en.queues))
	}

	lost := acquire()
	if err := store.DestroySession(shared().id); err != nil {
		t.Fatal(err)
	}
	if err := lost.(lock.Renewer).Renew(ctx); !errors.Is(err, lock.ErrNotHeld) {
		t.Fatalf("renew: %v, want ErrNotHeld", err)
	}
	if len(en.live) != 0 || shared() != nil {
		t.Errorf("%d sessions and the shared one %v are kept after the loss", len(en.live), shared())
	}
	if err := en.Close(); err != nil {
		t.Error(err)
	}
	if len(en.dead) != 0 {
		t.Errorf("%d dead sessions are kept after the close", len(en.dead))
	}
}

// A session's timer first ends its grant, and then runs the callbacks. Close can come in between.
func TestClose_whileASessionEnds(t *testing.T) {
	en, _ := newEngine(t)
	s, err := en.open(t.Context(), lock.Request{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.grant.End(lock.ErrLost) // its callbacks run after Close
	s.grant = lock.NewGrant(en.clk, lock.GrantInfo{})
	s.grant.End(lock.ErrLost)
	if err := en.Close(); err != nil {
		t.Error(err)
	}
	if !s.gone.Load() {
		t.Error("Close has neither stopped nor destroyed the session")
	}
}
