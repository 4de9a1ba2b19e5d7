package reallib

import (
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// run is a shipped recording, with questions for it.
type run struct {
	*trace.Trace
	t *testing.T
}

// play reads "ID VARIANT".
func play(t *testing.T, name string) run {
	id, variant, _ := strings.Cut(name, " ")
	return run{must(Find(id).Run(variant))(t).Trace, t}
}

func (r run) want(what string, holds bool) {
	r.t.Helper()
	if !holds {
		r.t.Fatalf("%s %s: want: %s", r.Header().Scenario, r.Header().Variant, what)
	}
}

func (r run) where(matches func(*trace.Event) bool) (found []*trace.Event) {
	for step := 1; step <= r.Len(); step++ {
		if matches(r.Event(step)) {
			found = append(found, r.Event(step))
		}
	}
	return found
}

func (r run) first(what string, matches func(*trace.Event) bool) *trace.Event {
	r.t.Helper()
	found := r.where(matches)
	r.want(what, len(found) > 0)
	return found[0]
}

func at(e *trace.Event) time.Duration { return time.Duration(e.At) }

func (r run) returned(client, verb string) *trace.Event {
	return r.first(client+" ends "+verb, func(e *trace.Event) bool {
		return e.Kind == trace.KindReturn && e.Actor == client && e.Act().Verb == verb
	})
}

// thrown returns when Redisson's unlock threw.
func (r run) thrown(client string) time.Duration {
	e := r.returned(client, "release")
	r.want("unlock throws", strings.Contains(e.Reply, "IllegalMonitorStateException"))
	return at(e)
}

func (r run) fault() time.Duration {
	return at(r.first("a fault", func(e *trace.Event) bool { return e.Kind == trace.KindFault }))
}

func (r run) expiry() time.Duration {
	return at(r.first("an expiry", func(e *trace.Event) bool { return e.Kind == trace.KindExpire }))
}

func (r run) sent(client, command string) []*trace.Event {
	return r.where(func(e *trace.Event) bool {
		return e.Kind == trace.KindSend && e.Actor == client && e.Sent().Name == command
	})
}

// executed returns a client's requests at the store. An empty command means all.
func (r run) executed(client, command string) []*trace.Event {
	return r.where(func(e *trace.Event) bool {
		return e.Kind == trace.KindExec && e.Peer == client && (command == "" || e.Sent().Name == command)
	})
}

func (r run) wantRequests(client, want string) {
	r.t.Helper()
	var names []string
	for _, e := range r.executed(client, "") {
		names = append(names, e.Sent().Name)
	}
	if got := strings.Join(names, " "); got != want {
		r.t.Errorf("%s sends %s, want %s", client, got, want)
	}
}

// lease is a write of the lock's key.
type lease struct {
	at, ttl time.Duration // ttl is 0 for a deletion
	value   string
}

func (r run) writes(client string) (all []lease) {
	for _, e := range r.executed(client, "") {
		for _, c := range e.Changes {
			if c.Key == r.Header().Lock {
				all = append(all, lease{at(e), time.Duration(c.TTL), c.Value})
			}
		}
	}
	return all
}

// leases returns the writes with which a client set the key's expiry.
func (r run) leases(client string) (set []lease) {
	for _, w := range r.writes(client) {
		if w.ttl > 0 {
			set = append(set, w)
		}
	}
	return set
}

func (r run) values(client string) (values []string) {
	for _, w := range r.writes(client) {
		values = append(values, w.value)
	}
	return values
}

// leftAtFault returns what was left of A's lease at the first fault.
func (r run) leftAtFault() (left time.Duration) {
	for _, l := range r.leases("A") {
		if l.at < r.fault() {
			left = l.at + l.ttl - r.fault()
		}
	}
	return left
}

func must[T any](value T, err error) func(*testing.T) T {
	return func(t *testing.T) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return value
	}
}
