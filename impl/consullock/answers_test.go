package consullock

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// within returns a context that ends after d.
func within(t *testing.T, d time.Duration) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), d)
	t.Cleanup(cancel)
	return ctx
}

// The answer is that of Consul 1.21.5, in hashicorp/consul issue 22835.
func TestAcquire_serverRefusesTheKey(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := newStore(t)
		a, b := newProcess(t, store, Config{}), newProcess(t, store, Config{})
		mustAcquire(t, a, "lock:1")
		const reason = `invalid key name, keys should respect the "^[a-zA-Z0-9,_./\\-?&=]+$" format`
		b.net.inject(fault{kind: read, times: 1000, instead: reply(http.StatusInternalServerError, reason)})
		if _, err := b.Acquire(within(t, time.Second), "lock:1"); !errors.Is(err, lock.ErrInvalid) || errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("Acquire = %v, want ErrInvalid at once", err)
		}
	})
}

// A proxy that gives up on a request may have passed it on.
func TestTryAcquire_proxyTimesOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newProcess(t, newStore(t), Config{})
		a.net.inject(fault{kind: take, answer: func(r *http.Response) { r.StatusCode = http.StatusRequestTimeout }})
		lease, err := a.TryAcquire(background, "k")
		if err != nil {
			t.Fatal(err)
		}
		mustRelease(t, lease)
	})
}

func TestRelease_denied(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newProcess(t, newStore(t), Config{})
		lease := mustAcquire(t, a, "k")
		a.net.inject(fault{kind: free, times: 2, instead: reply(http.StatusConflict, `{"Errors":[{"OpIndex":2,"What":"Permission denied"}]}`)})
		if err := lease.Release(background); err == nil || !strings.Contains(err.Error(), "Permission denied") {
			t.Errorf("Release = %v, want the server's reason", err)
		}
	})
}

// Only the first of a Locker's waiters talks to the server, but all learn why they wait.
func TestAcquire_timesOut(t *testing.T) {
	for name, c := range map[string]struct {
		meanwhile func(holder, waiter process)
		held      bool
	}{
		"busy":       {func(process, process) {}, true},
		"lock-delay": {func(holder, _ process) { holder.net.setDown(true) }, true},
		"outage":     {func(_, waiter process) { waiter.net.setDown(true) }, false},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				store := newStore(t)
				a, b := newProcess(t, store, Config{}), newProcess(t, store, Config{Wait: time.Second})
				mustAcquire(t, a, "k")
				var waiters sync.WaitGroup
				limit := 2*ttl + lockDelay/2
				for i, d := range []time.Duration{limit, limit, limit - time.Second} {
					waiters.Go(func() {
						_, err := b.Acquire(within(t, d), "k")
						if !errors.Is(err, context.DeadlineExceeded) || errors.Is(err, lock.ErrHeld) != c.held {
							t.Errorf("waiter %d: %v, want ErrHeld: %v", i, err, c.held)
						}
					})
					synctest.Wait()
				}
				c.meanwhile(a, b)
				waiters.Wait()
			})
		})
	}
}

// collectWarnings returns an option that appends the warnings of a call to a list.
func collectWarnings() (*[]string, lock.Option) {
	var warnings []string
	return &warnings, lock.WithObserver(lock.ObserverFunc(func(_ context.Context, e lock.Event) {
		if e.Kind == lock.EventWarning {
			warnings = append(warnings, e.Err.Error())
		}
	}))
}

func TestAcquire_serverWarnings(t *testing.T) {
	for _, c := range []struct {
		status     int
		body, want string
	}{
		{http.StatusOK, `{"Config":{"Version":"1.22.0"},"DebugConfig":{"DevMode":false}}`, ""},
		{http.StatusOK, `{"DebugConfig":{"DevMode":true}}`, "-dev"},
		{http.StatusOK, `{"Config":{"Version":"1.21.5+ent"}}`, "colon"},
		{http.StatusForbidden, "Permission denied", ""},
		{http.StatusNotFound, "", ""},
	} {
		synctest.Test(t, func(t *testing.T) {
			a := newProcess(t, newStore(t), Config{})
			a.net.inject(fault{kind: describe, instead: reply(c.status, c.body)})
			a.net.inject(fault{kind: describe, before: func(context.Context) error {
				t.Errorf("%d %s: asked twice", c.status, c.body)
				return nil
			}})
			warnings, observer := collectWarnings()
			mustRelease(t, mustAcquire(t, a, "k", observer))
			mustRelease(t, mustAcquire(t, a, "k", observer))
			if len(*warnings) != min(len(c.want), 1) || !strings.Contains(strings.Join(*warnings, ""), c.want) {
				t.Errorf("%d %s: warnings %q, want %q", c.status, c.body, *warnings, c.want)
			}
		})
	}
}

// The first answer that counts comes late and shows -dev, so no lease may ever exist.
func TestAcquire_unansweredCheck(t *testing.T) {
	silence := func(ctx context.Context) error {
		<-ctx.Done()
		return ctx.Err()
	}
	for name, failure := range map[string]fault{
		"silence":     {kind: describe, before: silence},
		"bad gateway": {kind: describe, instead: reply(http.StatusBadGateway, "")},
		"busy":        {kind: describe, instead: reply(http.StatusTooManyRequests, "")},
		"cut off":     {kind: describe, instead: reply(http.StatusOK, `{"DebugCon`)},
	} {
		synctest.Test(t, func(t *testing.T) {
			a := newProcess(t, newStore(t), Config{Fencing: true, RequestTimeout: 100 * time.Millisecond})
			for range 8 {
				a.net.inject(failure)
			}
			a.net.inject(fault{
				kind: describe, instead: reply(http.StatusOK, `{"DebugConfig":{"DevMode":true}}`),
				before: func(ctx context.Context) error { return clock.Real().Sleep(ctx, 2*time.Second) },
			})
			if err := a.Ping(t.Context()); err == nil {
				t.Errorf("%s: Ping succeeded", name)
			}
			if _, err := a.TryAcquire(t.Context(), "k"); err == nil || errors.Is(err, lock.ErrUnsafeServer) {
				t.Errorf("%s: TryAcquire = %v, want the check's failure", name, err)
			}
			if _, err := a.Acquire(t.Context(), "k"); !errors.Is(err, lock.ErrUnsafeServer) {
				t.Errorf("%s: Acquire = %v, want ErrUnsafeServer", name, err)
			}
		})
	}
}

func TestLocks_oddKeysAndData(t *testing.T) {
	client, _ := newClient(t, newStore(t))
	testOddKeys(t, client)
	testForeignData(t, client)
}

// testOddKeys checks that a key is either invalid or a lock of its own.
func testOddKeys(t *testing.T, client *api.Client) {
	m, err := New(client, Config{})
	if err != nil {
		t.Fatal(err)
	}
	defer m.Close()
	for _, key := range []string{"odd\xff", "odd\xfe", "a\u00a0b", "a\u200bb", "a\u0085b"} {
		if _, err := m.TryAcquire(background, key); !errors.Is(err, lock.ErrInvalid) {
			t.Errorf("TryAcquire(%q) = %v, want ErrInvalid", key, err)
		}
	}
	for _, key := range []string{"odd\ufffd", "a", "A", "%61", "%2561", "a%", "a/b", "a%2Fb", "a b", "a+b", "a?b", "a#b", "a:b", "a;b", `a\b`, `a"b`, "a<b", "a..b", "锁"} {
		if _, err := m.TryAcquire(background, key); err != nil {
			t.Error(err)
		}
		if state, err := m.Inspect(background, key); err != nil || len(state.Holders) != 1 || !strings.HasPrefix(state.Holders[0].ID, key+"@") {
			t.Errorf("Inspect(%q) = %+v, %v", key, state, err)
		}
	}
}

// testForeignData gives data the flags that a semaphore's permits have.
func testForeignData(t *testing.T, client *api.Client) {
	s, err := NewSemaphore(client, 1, Config{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	data := []string{"jobs/0", "days/00"}
	for _, key := range data {
		if _, err := client.KV().Put(&api.KVPair{Key: key, Value: []byte("mine"), Flags: 1}, nil); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := s.TryAcquire(background, "jobs"); !errors.Is(err, lock.ErrInvalid) {
		t.Errorf("TryAcquire over data = %v, want ErrInvalid", err)
	}
	if _, err := s.TryAcquire(background, "days"); err != nil {
		t.Errorf("TryAcquire beside data = %v", err)
	}
	if err := s.Close(); err != nil {
		t.Error(err)
	}
	for _, key := range data {
		if e, _, err := client.KV().Get(key, nil); err != nil || e == nil || string(e.Value) != "mine" {
			t.Errorf("%s = %+v, %v", key, e, err)
		}
	}
}

func TestSemaphore_permitOverwrittenWithData(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := newStore(t)
		client, _ := newClient(t, store)
		mustAcquire(t, newLimited(t, store, 1), "jobs")
		if _, err := client.KV().Put(&api.KVPair{Key: "jobs/0", Value: []byte("mine"), Flags: 1}, nil); err != nil {
			t.Fatal(err)
		}
		nextRenewal()
		nextRenewal()
		if e := keyAt(t, store, "jobs/0"); e == nil || string(e.Value) != "mine" {
			t.Errorf("the data has become %+v", e)
		}
	})
}
