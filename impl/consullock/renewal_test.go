package consullock

import (
	"context"
	"errors"
	"net/http"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// nextRenewal lets the virtual time of one renewal pass.
func nextRenewal() {
	time.Sleep(ttl / 3)
	synctest.Wait()
}

func TestRenewal_deletedKey(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := newStore(t)
		a := newProcess(t, store, Config{})
		events := make(chan lock.EventKind, 10)
		lease := mustAcquire(t, a, "k", lock.WithObserver(lock.ObserverFunc(func(_ context.Context, e lock.Event) { events <- e.Kind })))
		other := mustAcquire(t, a, "other")
		a.net.inject(fault{kind: check, before: cut})
		nextRenewal()
		nextRenewal()
		if _, err := store.Do(api.KVTxnOp{Verb: api.KVDelete, Key: "k"}); err != nil {
			t.Fatal(err)
		}
		successor := mustAcquire(t, a, "k") // on the same session
		nextRenewal()
		if !errors.Is(lease.Err(), lock.ErrLost) {
			t.Fatalf("lease: %v, want ErrLost", lease.Err())
		}
		close(events)
		for _, want := range []lock.EventKind{lock.EventAcquired, lock.EventRenewalFailed, lock.EventRenewed, lock.EventLost, ""} {
			if got := <-events; got != want {
				t.Errorf("event %q, want %q", got, want)
			}
		}
		mustBeLost(t, lease)
		mustRelease(t, successor)
		mustRelease(t, other)
	})
}

func TestRenewal_revivedKeyOnAnOldServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := newStore(t)
		a := newProcess(t, store, Config{})
		lease := mustAcquire(t, a, "k")
		old := store.Snapshot()
		mustRelease(t, lease)
		store.Restore(old)
		a.net.inject(fault{kind: check, instead: reply(http.StatusConflict, `{"Errors":[{"What":"unknown KV operation"}]}`)})
		nextRenewal()
		if e := keyAt(t, store, "k"); e != nil {
			t.Errorf("the key stays: %+v", e)
		}
	})
}

func TestRenewal_manyKeys(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := newStore(t)
		a := newProcess(t, store, Config{})
		kept := mustAcquire(t, a, "kept")
		for i := range 1030 {
			mustRelease(t, mustAcquire(t, a, strconv.Itoa(i)))
		}
		a.net.requests()
		nextRenewal()
		if got := a.net.requests(); len(got) != 7 {
			t.Errorf("requests = %q, want 1+4 for the first session and 1+1 for the last", got)
		}
		mustRelease(t, kept)
	})
}

func TestFree_holder(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := newStore(t)
		a, b := newProcess(t, store, Config{}), newProcess(t, store, Config{})
		lease := mustAcquire(t, a, "k", lock.WithTTL(ttl))
		token, _ := lease.Token()
		state, err := b.Inspect(background, "k")
		if err != nil || len(state.Holders) != 1 || state.Holders[0].Owner != lease.Owner() || state.Holders[0].Token != token {
			t.Fatalf("Inspect = %+v, %v", state, err)
		}
		if err := b.Free(background, "k", state.Holders[0]); err != nil {
			t.Fatal(err)
		}
		next := mustAcquire(t, b, "k", lock.WithTTL(ttl))
		if got, _ := next.Token(); got <= token {
			t.Errorf("token %d after %d", got, token)
		}
		if err := b.Free(background, "k", state.Holders[0]); !errors.Is(err, lock.ErrNotHeld) {
			t.Errorf("second Free = %v, want ErrNotHeld", err)
		}
		mustRelease(t, next)
		nextRenewal()
		if !errors.Is(lease.Err(), lock.ErrLost) {
			t.Errorf("lease: %v, want ErrLost", lease.Err())
		}
		mustBeClean(t, store)
	})
}

func TestFree_permit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := newStore(t)
		client, _ := newClient(t, store)
		s, err := NewSemaphore(client, 2, Config{})
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		leases := []lock.Lease{mustAcquire(t, s, "k"), mustAcquire(t, s, "k")}
		mustAcquire(t, s, "k/nested")
		state, err := s.Inspect(background, "k")
		if err != nil || len(state.Holders) != 2 {
			t.Fatalf("Inspect = %+v, %v", state, err)
		}
		if err := s.Free(background, "k", state.Holders[1]); err != nil {
			t.Fatal(err)
		}
		nextRenewal()
		for _, l := range leases {
			if freed := l.Owner() == state.Holders[1].Owner; freed != (l.Err() != nil) {
				t.Errorf("freed: %v, lease: %v", freed, l.Err())
			}
		}
	})
}
