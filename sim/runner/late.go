package runner

import (
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// timed is a fault that strikes at a time.
type timed struct {
	at     script.Value
	struck bool
}

// strike lets do happen at a time.
func (x *execution) strike(at *script.Value, do func()) {
	t := &timed{at: *at}
	x.timed = append(x.timed, t)
	x.k.At(kernel.Time(x.duration(*at)), func() {
		t.struck = true
		do()
	})
}

// late reports faults and expectations that are timed after the end of the run.
// A run whose parameters were changed may end sooner.
func (x *execution) late(t *trace.Trace) (errs script.Errors) {
	if len(x.changed) > 0 {
		return nil
	}
	end := t.Header().End
	never := func(at script.Value) { errs = append(errs, x.neverReaches(t, at)) }
	for _, f := range x.timed {
		if !f.struck {
			never(f.at)
		}
	}
	for _, s := range x.subjects() {
		switch {
		case s.From != nil && int64(x.duration(*s.From)) > end:
			never(*s.From)
		case s.From == nil && s.At != nil && int64(x.duration(*s.At)) > end && !x.stays(s):
			never(*s.At)
		}
	}
	return errs
}

func (x *execution) neverReaches(t *trace.Trace, at script.Value) script.Error {
	return script.Error{File: x.sc.File, Pos: at.Pos, Msg: fmt.Sprintf(
		"variant %s never reaches %s: %s at %s", x.variant.Name.Text, x.text(at), x.ending(), trace.Instant(t.Header().End))}
}

func (x *execution) ending() string {
	if x.stopped {
		return "it ends"
	}
	return "everything has come to rest"
}

// stays reports whether what s looks at is after the end of the run what it was
// then: what has come to rest stays so, for as long as a run can last. Only a time
// to live goes on.
func (x *execution) stays(s *script.Subject) bool {
	return !x.stopped && s.Name != "ttl" && x.duration(*s.At) <= x.last()
}

// last is the latest instant that the scenario lets a run reach.
func (x *execution) last() time.Duration {
	if x.sc.Until != nil {
		return x.duration(*x.sc.Until)
	}
	return script.MaxTime
}
