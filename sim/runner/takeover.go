package runner

import (
	"fmt"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// checkTakeover rejects a fault that the model of a takeover cannot show. That model has one state and
// one clock for all servers of the store, and one successor.
func (x *execution) checkTakeover(f *fault) error {
	takeover := x.stage.Takeover()
	if takeover == 0 {
		return nil
	}
	store, kind := x.nodes[0], f.Kind.Text
	kill := slicex.Find(x.faults, func(f *fault) bool { return f.Kind.Text == "kill" && f.Target.Text == store })
	switch {
	case kind == "expire", kind == "remove" && f.Target.Text == store:
		if kill == nil {
			return nil
		}
		if since := x.optional(f.At) - x.optional(kill.At); since >= 0 && since <= takeover {
			return fmt.Errorf("%s cannot execute %q during its takeover: move it before the kill, or after the takeover",
				store, kind)
		}
	case f.Target.Text != store, f == kill, effects[kind].cuts:
	case kind == "kill":
		return fmt.Errorf("with takeover, %s can be killed only once: the model has one successor", store)
	case kind == "restart":
		return fmt.Errorf(`with takeover, a successor of %s serves by itself: remove "restart", or set takeover=0s`, store)
	default:
		return fmt.Errorf("with takeover, %s stands for several servers, and the fault %q cannot strike just one of them",
			store, kind)
	}
	return nil
}

// awaitsSuccessor reports whether a takeover is under way.
func (x *execution) awaitsSuccessor() bool {
	if x.stage.Takeover() == 0 {
		return false
	}
	store, ok := x.rec.World().Actor(x.nodes[0])
	return ok && store.State == trace.StateCrashed
}

// longTakeoverError is a limit that a run has reached during a takeover.
type longTakeoverError struct {
	limit           *kernel.LimitError
	takeover, store string
}

func (e *longTakeoverError) Error() string {
	return fmt.Sprintf(`takeover=%s is too long: the run reaches its limit of %s before a successor of %s serves. `+
		`Shorten it, or end the run earlier with "until"`, e.takeover, e.limit.Limit, e.store)
}

func (e *longTakeoverError) Unwrap() error { return e.limit }
