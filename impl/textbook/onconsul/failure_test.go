package onconsul_test

import (
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/consullock"
	"github.com/lockstep-sim/lockstep/impl/embedded/consul"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/textbook/onconsul"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// meddler is a network that runs a function just before the next write to a key.
type meddler struct {
	http.RoundTripper
	beforeWrite func()
}

func (m *meddler) RoundTrip(r *http.Request) (*http.Response, error) {
	writes := r.URL.Path == "/v1/txn" || r.URL.Query().Has("acquire") || r.URL.Query().Has("release")
	if writes && m.beforeWrite != nil {
		f := m.beforeWrite
		m.beforeWrite = nil
		f()
	}
	return m.RoundTripper.RoundTrip(r)
}

func TestLocker_failures(t *testing.T) {
	run := func(t *testing.T, addr string, network http.RoundTripper) {
		for name, test := range map[string]func(*testing.T, onconsul.Locker, *meddler){
			"data": testData, "flags": testFlags, "otherLocks": testOtherLocks, "earlierRelease": testEarlierRelease,
			"leftovers": testLeftovers, "oddKeys": testOddKeys, "lockDelay": testLockDelay,
		} {
			t.Run(name, func(t *testing.T) {
				m := &meddler{RoundTripper: network}
				test(t, onconsul.Locker{Client: connect(t, addr, m), Poll: time.Millisecond}, m)
			})
		}
	}
	t.Run("embedded", func(t *testing.T) { run(t, "in-memory", inMemory(t, consul.Options{})) })
	t.Run("real", func(t *testing.T) {
		network := new(http.Transport)
		t.Cleanup(network.CloseIdleConnections)
		run(t, realserver.Consul(t).Addr(), network)
	})
}

func testData(t *testing.T, l onconsul.Locker, m *meddler) {
	for key, want := range map[string]error{
		"before": lock.ErrInvalid, "during-acquire": lock.ErrInvalid,
		"during-hold": lock.ErrNotHeld, "during-release": lock.ErrNotHeld,
	} {
		put := func() {
			_, err := l.Client.KV().Put(&api.KVPair{Key: key, Value: []byte("data")}, nil)
			must(t, err)
		}
		switch key {
		case "before":
			put()
		case "during-acquire":
			m.beforeWrite = put
		}
		lease, err := l.Acquire(t.Context(), key)
		if err == nil {
			switch key {
			case "during-hold":
				put()
			case "during-release":
				m.beforeWrite = put
			}
			err = lease.Release(t.Context())
		}
		if !errors.Is(err, want) {
			t.Errorf("%s: the error is %v, want %v", key, err, want)
		}
		pair, _, err := l.Client.KV().Get(key, nil)
		must(t, err)
		if string(pair.Value) != "data" || pair.Session != "" {
			t.Errorf("%s: the key contains %q for the session %q, want the data alone", key, pair.Value, pair.Session)
		}
	}
}

func testFlags(t *testing.T, l onconsul.Locker, _ *meddler) {
	_, err := l.Client.KV().Put(&api.KVPair{Key: "flags", Flags: 42}, nil)
	must(t, err)
	if _, err := l.TryAcquire(t.Context(), "flags"); !errors.Is(err, lock.ErrInvalid) {
		t.Errorf("TryAcquire = %v, want ErrInvalid", err)
	}
}

// The key is shared with consullock and with the Lock of Consul's own client.
func testOtherLocks(t *testing.T, l onconsul.Locker, _ *meddler) {
	const key = "shared"
	production, err := consullock.New(l.Client, consullock.Config{})
	must(t, err)
	defer production.Close()
	official, err := l.Client.LockOpts(&api.LockOptions{Key: key, SessionOpts: &api.SessionEntry{TTL: "1m"}})
	must(t, err)

	lease, err := l.TryAcquire(t.Context(), key)
	must(t, err)
	if _, err := production.TryAcquire(t.Context(), key); !errors.Is(err, lock.ErrHeld) {
		t.Errorf("consullock's TryAcquire of the held key = %v, want ErrHeld", err)
	}
	must(t, lease.Release(t.Context()))
	for _, next := range []lock.Locker{production, l} {
		lease, err := next.TryAcquire(t.Context(), key)
		must(t, err)
		must(t, lease.Release(t.Context()))
	}
	_, err = official.Lock(nil)
	must(t, err)
	must(t, official.Unlock())
}

// Earlier releases hold and leave the key with flags 0.
func testEarlierRelease(t *testing.T, l onconsul.Locker, _ *meddler) {
	session, _, err := l.Client.Session().CreateNoChecks(nil, nil)
	must(t, err)
	old := &api.KVPair{Key: "earlier", Session: session, Value: []byte("owner")}
	_, _, err = l.Client.KV().Acquire(old, nil)
	must(t, err)
	if _, err := l.TryAcquire(t.Context(), old.Key); !errors.Is(err, lock.ErrHeld) {
		t.Errorf("TryAcquire of the held key = %v, want ErrHeld", err)
	}
	old.Value = nil
	_, _, err = l.Client.KV().Release(old, nil)
	must(t, err)

	lease, err := l.TryAcquire(t.Context(), old.Key)
	must(t, err)
	must(t, lease.Release(t.Context()))
	pair, _, err := l.Client.KV().Get(old.Key, nil)
	must(t, err)
	if pair.Flags != api.LockFlagValue {
		t.Errorf("the released key has the flags %d, want those of a lock", pair.Flags)
	}
}

// Neither an empty key nor the owner of a dead holder is data.
func testLeftovers(t *testing.T, l onconsul.Locker, _ *meddler) {
	_, err := l.Client.KV().Put(&api.KVPair{Key: "empty"}, nil)
	must(t, err)
	holdAndDie(t, l.Client, "dead")
	for _, key := range []string{"empty", "dead"} {
		lease, err := l.Acquire(t.Context(), key)
		must(t, err)
		must(t, lease.Release(t.Context()))
	}
}

// strictPaths refuses a path that Consul would redirect. A redirect with status 301 turns a PUT into a GET.
type strictPaths struct{ http.RoundTripper }

func (s strictPaths) RoundTrip(r *http.Request) (*http.Response, error) {
	if strings.Contains(r.URL.Path, "//") {
		return nil, errors.New("the path needs a redirect")
	}
	return s.RoundTripper.RoundTrip(r)
}

func testOddKeys(t *testing.T, l onconsul.Locker, m *meddler) {
	m.RoundTripper = strictPaths{m.RoundTripper}
	for key, path := range map[string]string{"a//b": "a/b", "a/../b": "b", "a/": "a/", "订单 ?%2F#": "订单 ?%2F#"} {
		lease, err := l.TryAcquire(t.Context(), key)
		must(t, err)
		pair, _, err := l.Client.KV().Get(path, nil)
		if pair == nil || string(pair.Value) != lease.Owner() {
			t.Errorf("while %q is held, %q is %+v, %v", key, path, pair, err)
		}
		must(t, lease.Release(t.Context()))
	}
	for _, key := range []string{".", "/", "\xff"} {
		if _, err := l.TryAcquire(t.Context(), key); err == nil || errors.Is(err, lock.ErrHeld) {
			t.Errorf("TryAcquire(%q) = %v, want a refusal of the key", key, err)
		}
	}
}

// Consul applies no lock-delay to a request that it has checked before the holder's session ends.
// A holder without a lock-delay has the same effect.
func testLockDelay(t *testing.T, l onconsul.Locker, m *meddler) {
	for _, state := range []string{"absent", "free"} {
		m.beforeWrite = func() { holdAndDie(t, l.Client, key) }
		lease, err := l.TryAcquire(t.Context(), key)
		if !errors.Is(err, lock.ErrHeld) {
			t.Errorf("TryAcquire of a key that was %s = %v, want ErrHeld", state, err)
		}
		if err == nil {
			must(t, lease.Release(t.Context()))
		}
	}
}

// holdAndDie acquires key with a session that has no lock-delay, and destroys the session.
func holdAndDie(t *testing.T, client *api.Client, key string) {
	var session struct{ ID string }
	settings := map[string]any{"LockDelay": "0s", "NodeChecks": []string{}}
	_, err := client.Raw().Write("/v1/session/create", settings, &session, nil)
	must(t, err)
	_, _, err = client.KV().Acquire(&api.KVPair{Key: key, Session: session.ID, Value: []byte("owner")}, nil)
	must(t, err)
	_, err = client.Session().Destroy(session.ID, nil)
	must(t, err)
}
