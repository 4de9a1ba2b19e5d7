package engine

import (
	"errors"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// unusedClient is a Client for tests that send nothing.
type unusedClient struct{ Client }

func TestEngine_releasedFieldsTakeEffect(t *testing.T) {
	e, err := NewEngine(Kind{Waiting: InQueue}, Config{}, NewConn(unusedClient{}, nil))
	if err != nil {
		t.Fatal(err)
	}
	wantQueue := func(when, want string) {
		t.Helper()
		if s, err := e.Claim("k"); err != nil || s.Line != want {
			t.Errorf("%s: queue %q, error %v; want %q", when, s.Line, err, want)
		}
	}
	wantQueue("as constructed", "{k}:waiters")
	e.Line = nil
	wantQueue("without Line", "")
	e.Calls = true
	wantQueue("with Calls", "{k}:waiters")

	owned := lock.Request{Owner: "me"}
	if _, err := e.locker().NewSpec("k", owned); !errors.Is(err, lock.ErrInvalid) {
		t.Errorf("an owner without Reentrant: %v, want %v", err, lock.ErrInvalid)
	}
	e.Reentrant, e.Drift = true, func(time.Duration) time.Duration { return time.Second }
	if s, err := e.locker().NewSpec("k", owned); err != nil || s.Drift != time.Second {
		t.Errorf("with Reentrant and Drift: drift %v, error %v", s.Drift, err)
	}
}
