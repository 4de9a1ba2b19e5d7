package onconsul_test

import (
	"errors"
	"net/http"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/consul/api"
	"github.com/hashicorp/consul/sdk/testutil"
	"go.uber.org/goleak"

	"github.com/lockstep-sim/lockstep/impl/embedded/consul"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/locktest"
	"github.com/lockstep-sim/lockstep/impl/textbook/onconsul"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const key = "order:1"

// ttl passes in real time on a real server, so the servers are set to allow less than 10 s.
const ttl = 2 * time.Second

// A dead client's session lasts for a second TTL, and the lock-delay follows.
var capabilities = locktest.Capabilities{
	TTL: ttl, Grace: 2 * ttl, SessionBound: true, Fencing: true, ReportsHeld: true, FinishesRelease: true,
}

func TestConformance_embedded(t *testing.T) {
	locktest.Run(t, locktest.Suite{Capabilities: capabilities, In: synctest.Test, Start: func(t *testing.T) locktest.Backend {
		return backend(t, "in-memory", inMemory(t, consul.Options{MinTTL: ttl}))
	}})
}

func TestConformance_real(t *testing.T) {
	addr := realserver.Consul(t, func(c *testutil.TestServerConfig) {
		c.Args = append(c.Args, "-dev", "-hcl", `session_ttl_min = "1s"`) // -dev does not wait for the disk
	}).Addr()
	locktest.Run(t, locktest.Suite{Capabilities: capabilities, Start: func(t *testing.T) locktest.Backend {
		network := new(http.Transport)
		t.Cleanup(network.CloseIdleConnections)
		return backend(t, addr, network)
	}})
}

func backend(t *testing.T, addr string, network http.RoundTripper) locktest.Backend {
	admin := connect(t, addr, network)
	return locktest.Backend{
		Client: func(t *testing.T) (lock.Locker, func()) {
			w := &wire{RoundTripper: network}
			l := onconsul.Locker{Client: connect(t, addr, w), TTL: ttl, LockDelay: ttl / 4, Poll: 10 * time.Millisecond}
			return l, func() { w.cut.Store(true) }
		},
		Left: func(t *testing.T) (ids []string) { // only a session can hold a key
			for _, session := range sessions(t, admin) {
				ids = append(ids, session.ID)
			}
			return ids
		},
		Waiting: func(t *testing.T, _ string) int { return len(sessions(t, admin)) - 1 },
	}
}

func TestLocker_defaults(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := onconsul.Locker{Client: connect(t, "in-memory", inMemory(t, consul.Options{}))}
		lease, err := l.Acquire(t.Context(), key)
		must(t, err)
		pair, _, err := l.Client.KV().Get(key, nil)
		must(t, err)
		if owner := string(pair.Value); owner != lease.Owner() || len(owner) != 26 {
			t.Errorf("the key contains %q, want the lease's random owner %q", owner, lease.Owner())
		}
		if s := sessions(t, l.Client)[0]; s.TTL != "15s" || s.LockDelay != 15*time.Second {
			t.Errorf("the session has a TTL of %s and a lock-delay of %v, want 15 s for both", s.TTL, s.LockDelay)
		}

		time.Sleep(5 * time.Second)
		synctest.Wait()
		if left := time.Until(lease.Deadline()); left != 15*time.Second {
			t.Errorf("after 5 s, the lease has %v left, want it renewed to 15 s", left)
		}

		// The lock-delay of a destroyed session ends 1 ms after the next client's first attempt.
		_, err = l.Client.Session().Destroy(pair.Session, nil)
		must(t, err)
		time.Sleep(15*time.Second - time.Millisecond)
		start := time.Now()
		next, err := l.Acquire(t.Context(), key)
		must(t, err)
		if waited := time.Since(start); waited != time.Second {
			t.Errorf("the next client waited %v, want one pause of 1 s", waited)
		}
		if !errors.Is(lease.Err(), lock.ErrSessionExpired) {
			t.Errorf("Err of the old holder = %v, want ErrSessionExpired", lease.Err())
		}
		must(t, next.Release(t.Context()))
	})
}

// A session that is destroyed while its holder is cut off is like one whose agent has left.
func TestLease_sessionEndsEarly(t *testing.T) {
	for _, l := range []onconsul.Locker{{TTL: time.Minute}, {LockDelay: time.Second}, {TTL: time.Hour, LockDelay: time.Hour}} {
		for _, held := range []time.Duration{0, 100 * time.Second} {
			synctest.Test(t, func(t *testing.T) {
				network := inMemory(t, consul.Options{})
				w := &wire{RoundTripper: network}
				l.Client = connect(t, "in-memory", w)
				lease, err := l.Acquire(t.Context(), key)
				must(t, err)
				time.Sleep(held)
				must(t, lease.Err())
				w.cut.Store(true)
				other := onconsul.Locker{Client: connect(t, "in-memory", network)}
				_, err = other.Client.Session().Destroy(sessions(t, other.Client)[0].ID, nil)
				must(t, err)
				next, err := other.Acquire(t.Context(), key)
				must(t, err)
				if overlap := time.Until(lease.Deadline()); overlap > 0 {
					t.Errorf("TTL %v, lock-delay %v, held for %v: two holders for %v", l.TTL, l.LockDelay, held, overlap)
				}
				must(t, next.Release(t.Context()))
			})
		}
	}
}

func TestRelease_noLockDelay(t *testing.T) {
	l := onconsul.Locker{Client: connect(t, "in-memory", inMemory(t, consul.Options{}))}
	for range 2 {
		lease, err := l.TryAcquire(t.Context(), key)
		must(t, err)
		must(t, lease.Release(t.Context()))
	}
	if left := sessions(t, l.Client); len(left) > 0 {
		t.Errorf("%d sessions are left, want none", len(left))
	}
}

// A request with an option is refused before anything is sent, so the Locker needs no client.
func TestAcquire_options(t *testing.T) {
	for name, option := range map[string]lock.Option{
		"WithTTL": lock.WithTTL(time.Minute), "WithFixedLease": lock.WithFixedLease(time.Minute), "WithOwner": lock.WithOwner("me"),
	} {
		if _, err := (onconsul.Locker{}).Acquire(t.Context(), key, option); !errors.Is(err, lock.ErrInvalid) {
			t.Errorf("Acquire %s = %v, want ErrInvalid", name, err)
		}
	}
}

func inMemory(t *testing.T, options consul.Options) http.RoundTripper {
	store := consul.NewStore(options)
	t.Cleanup(store.Close)
	return consul.Transport(store)
}

func connect(t *testing.T, addr string, network http.RoundTripper) *api.Client {
	client, err := api.NewClient(&api.Config{Address: addr, HttpClient: &http.Client{Transport: network}})
	must(t, err)
	return client
}

func sessions(t *testing.T, client *api.Client) []*api.SessionEntry {
	list, _, err := client.Session().List(nil)
	must(t, err)
	return list
}

// wire is the network of one client. Once it is cut, no request gets through.
type wire struct {
	http.RoundTripper
	cut atomic.Bool
}

func (w *wire) RoundTrip(r *http.Request) (*http.Response, error) {
	if w.cut.Load() {
		return nil, errors.New("the client has crashed")
	}
	return w.RoundTripper.RoundTrip(r)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
