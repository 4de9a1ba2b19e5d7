//go:build unix

package consullock

import (
	"context"
	"testing"
	"time"

	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/embedded/consul"
	"github.com/lockstep-sim/lockstep/impl/fencing"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/internal/dev/holdertest"
)

// brief is for a holder whose session expires in real time, on a server with
// briefMinTTL. A request may take a third of the TTL.
var brief = Config{
	TTL: 1200 * time.Millisecond, MinTTL: briefMinTTL, LockDelay: 50 * time.Millisecond, DelayPoll: 10 * time.Millisecond,
}

const briefMinTTL = 100 * time.Millisecond

func init() {
	holdertest.RunIfHolder(func(_ context.Context, args []string) (lock.Locker, error) {
		client, err := api.NewClient(&api.Config{Address: args[0]})
		if err != nil {
			return nil, err
		}
		return New(client, brief)
	})
}

// briefServer takes sessions with a TTL below the usual minimum.
func briefServer(t *testing.T) *consul.Server {
	t.Helper()
	store := consul.NewStore(consul.Options{MinTTL: briefMinTTL})
	t.Cleanup(store.Close)
	return serve(t, store, "127.0.0.1:0")
}

// successor has the default TTL, so that only the holder's session expires.
var successor = Config{DelayPoll: brief.DelayPoll}

func TestKilledHolderIsSucceeded(t *testing.T) {
	t.Parallel()
	srv := briefServer(t)
	h := holdertest.Start(t, "k", srv.Addr())
	start := time.Now()
	h.Kill()
	mustRelease(t, mustAcquire(t, mutexOn(t, srv, successor), "k"))
	// The last renewal was sent less than a TTL before the death.
	if d := time.Since(start); d < brief.TTL {
		t.Errorf("succeeded after %v, before the session ended", d)
	}
}

func TestStoppedHolderFindsItselfSucceeded(t *testing.T) {
	t.Parallel()
	srv := briefServer(t)
	h := holdertest.Start(t, "k", srv.Addr())
	h.Stop()
	lease := mustAcquire(t, mutexOn(t, srv, successor), "k")
	resource := fencing.NewResource(nil)
	token, _ := lease.Token()
	if err := resource.Write("r", 2, token); err != nil {
		t.Fatal(err)
	}
	o := h.GoOn(func(stale lock.Token) error { return resource.Write("r", 1, stale) })
	if !o.Refused || !o.Lost || !o.NotHeld {
		t.Errorf("the stopped holder reports %+v, want its write refused, its lease lost and its lock not held", o)
	}
	if e := keyAt(t, srv.Store(), "k"); e == nil || string(e.Value) != lease.Owner() {
		t.Errorf("the key is %+v, want it to belong to the successor", e)
	}
	mustRelease(t, lease)
}
