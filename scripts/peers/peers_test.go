package main

import (
	"context"
	"errors"
	"os"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

func TestMain(m *testing.M) {
	serveIfEtcd()
	os.Exit(m.Run())
}

func TestQuantile(t *testing.T) {
	xs := []time.Duration{4, 1, 3, 2}
	for q, want := range map[float64]time.Duration{0: 1, 0.25: 1, 0.5: 2, 0.75: 3, 0.99: 4, 1: 4} {
		if got := quantile(xs, q); got != want {
			t.Errorf("quantile(%v) = %v, want %v", q, got, want)
		}
	}
	if got := quantile([]time.Duration{}, 0.5); got != 0 {
		t.Errorf("quantile of nothing = %v, want 0", got)
	}
}

// A local is a contender without a server; each client shares what lock closes over.
type local struct {
	lock, unlock func(context.Context) error
	close        func()
}

func (l local) open(string) (*Client, error) {
	c := &Client{Lock: func(ctx context.Context, _ string) error { return l.lock(ctx) }, Unlock: l.unlock, Close: l.close}
	if c.Close == nil {
		c.Close = func() {}
	}
	return c, nil
}

// channelLock is a correct lock that serves in the order of arrival.
func channelLock() local {
	free := make(chan struct{}, 1)
	free <- struct{}{}
	return local{
		lock: func(ctx context.Context) error {
			select {
			case <-free:
				return nil
			case <-ctx.Done():
				return ctx.Err()
			}
		},
		unlock: func(context.Context) error { free <- struct{}{}; return nil },
	}
}

var uncounted = &server{count: func(context.Context) (counts, error) { return counts{}, nil }}

func runContest(t *testing.T, c local, change func(*contest)) *Handoff {
	t.Helper()
	k := contest{name: "test", clients: 4, hold: time.Millisecond, d: 200 * time.Millisecond, grace: time.Second}
	if change != nil {
		change(&k)
	}
	h, err := measureHandoff(t.Context(), uncounted, entry{"local", "local", c.open}, k)
	if err != nil {
		t.Fatal(err)
	}
	return h
}

func TestMeasureHandoff_correctLock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for _, relay := range []bool{false, true} {
			h := runContest(t, channelLock(), func(k *contest) { k.relay = relay })
			if h.Violations != 0 || h.Errors != 0 {
				t.Errorf("relay %v: %d violations, %d errors: %s", relay, h.Violations, h.Errors, h.FirstError)
			}
			if h.MinGrants == 0 {
				t.Errorf("relay %v: a client of a fair lock got nothing", relay)
			}
			if relay && h.SelfShare != 0 {
				t.Errorf("relay: %.0f %% of the grants went to the releaser", 100*h.SelfShare)
			}
		}
	})
}

func TestMeasureHandoff_overlap(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		nothing := func(context.Context) error { return nil }
		if h := runContest(t, local{lock: nothing, unlock: nothing}, nil); h.Violations == 0 {
			t.Errorf("no violation in %d grants without a lock", h.Grants)
		}
	})
}

func TestMeasureHandoff_leadIn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := runContest(t, channelLock(), func(k *contest) { k.leadIn = time.Second })
		if h.Grants != 200 {
			t.Errorf("%d grants of 1 ms in 200 ms", h.Grants)
		}
	})
}

// A client that its library has forgotten must be reported, and must not hang the run.
func TestMeasureHandoff_forgottenClient(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		closed := make(chan struct{})
		calls := make(chan int, 1)
		calls <- 0
		forgetful := local{
			lock: func(context.Context) error {
				n := <-calls
				calls <- n + 1
				if n == 10 { // past the four that warm up
					<-closed
					return errors.New("connection closed")
				}
				return nil
			},
			unlock: func(context.Context) error { return nil },
			close: func() {
				select {
				case <-closed:
				default:
					close(closed)
				}
			},
		}
		h := runContest(t, forgetful, func(k *contest) { k.grace = 100 * time.Millisecond })
		if h.Errors != 1 {
			t.Errorf("%d errors, want 1 for the forgotten client", h.Errors)
		}
	})
}

// TestMeasure_realServers takes every contender through all measurements on its real server, briefly.
func TestMeasure_realServers(t *testing.T) {
	if testing.Short() {
		t.Skip("starts real servers")
	}
	for _, b := range backends {
		t.Run(b.name, func(t *testing.T) {
			b.warm = 100 * time.Millisecond
			o := options{rounds: 2, slice: 50 * time.Millisecond, contenders: 4, hold: time.Millisecond, handoff: 500 * time.Millisecond}
			r, err := measure(t.Context(), b, selectEntries(b.name, nil), o)
			if err != nil {
				t.Fatal(err)
			}
			if r.RTT <= 0 {
				t.Errorf("round trip %v µs", r.RTT)
			}
			if len(r.Results) < 2 || r.Results[0].Name != floorName {
				t.Errorf("want the floor and at least one more, got %d", len(r.Results))
			}
			for _, x := range r.Results {
				check(t, x)
			}
		})
	}
}

func check(t *testing.T, x *Result) {
	t.Helper()
	if x.Error != "" {
		t.Errorf("%s: %s", x.Name, x.Error)
		return
	}
	if u := x.Uncontended; u.OpsPerSecond <= 0 || u.P50 <= 0 || u.P99 < u.P50 || u.Requests < 1.5 {
		t.Errorf("%s: implausible: %+v", x.Name, *u)
	}
	for _, h := range []*Handoff{x.Handoff, x.Relay} {
		if h.Grants == 0 || h.Violations > 0 {
			t.Errorf("%s: %d grants, %d violations, %s", x.Name, h.Grants, h.Violations, h.FirstError)
		}
	}
}

func TestSelect(t *testing.T) {
	if err := checkOnly([]string{"redis", "etcd/floor"}); err != nil {
		t.Error(err)
	}
	if err := checkOnly([]string{"redis/nothing"}); err == nil {
		t.Error("an unknown contender was accepted")
	}
	es := selectEntries("redis", []string{"redis/floor"})
	if len(es) != 1 || es[0].fullName() != "redis/floor" {
		t.Errorf("selected %v", es)
	}
	names := map[string]bool{}
	for _, e := range entries {
		if names[e.fullName()] {
			t.Errorf("%s is registered twice", e.fullName())
		}
		names[e.fullName()] = true
		if !slices.ContainsFunc(backends, func(b backend) bool { return b.name == e.backend }) {
			t.Errorf("%s: no such backend", e.fullName())
		}
	}
}
