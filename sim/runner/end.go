package runner

import (
	"errors"
	"fmt"
	"slices"

	"github.com/lockstep-sim/lockstep/sim/internal/testbed"
	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// scheduleEnd ends the run at the scenario's until or, without one, at rest.
func (x *execution) scheduleEnd() {
	if x.sc.Until == nil {
		x.k.AfterStep(func() {
			if x.atRest() {
				x.k.Stop()
			}
		})
		return
	}
	x.k.At(kernel.Time(x.duration(*x.sc.Until)), func() {
		x.stopped = true
		x.k.Stop()
	})
	x.k.AfterStep(func() {
		x.rested = x.rested || x.atRest() && !slices.ContainsFunc(x.faults, func(f *fault) bool { return f.due != nil })
	})
}

// atRest reports whether every client has ended, no message is under way and the
// locks are free. A forgotten watchdog keeps its lock taken, and so the run going.
func (x *execution) atRest() bool {
	if x.hasStepsLeft() {
		return false
	}
	w := x.rec.World()
	for _, t := range w.Truth {
		if t.Owner != "" {
			return false
		}
	}
	return len(w.InFlight) == 0
}

func (x *execution) hasStepsLeft() bool {
	return slices.ContainsFunc(x.stage.Clients, func(c *testbed.Client) bool { return !c.Ended && !c.Proc.Dead() })
}

// idledOut reports whether err is a limit that the run reached after its story was over. The heartbeats of idle
// sessions must not make a generous until an error, and neither must the lock of a dead client that outlasts the run.
// A time limit that the caller has set is always reported, since the run would go on without it.
func (x *execution) idledOut(err error) bool {
	limit, ok := errors.AsType[*kernel.LimitError](err)
	if !ok {
		return false
	}
	outOfTime := limit.Limit == kernel.LimitTime && x.settings.Limits.Time == 0
	return x.rested || outOfTime && x.onlyDeadOwners()
}

// onlyDeadOwners reports whether every client has ended, and no living one owns a lock.
func (x *execution) onlyDeadOwners() bool {
	w := x.rec.World()
	for _, t := range w.Truth {
		if t.Owner != "" && !w.Gone(t.Owner) {
			return false
		}
	}
	return !x.hasStepsLeft()
}

// explainEndless adds the usual causes to a limit that a run has reached: a takeover that does not
// end in time or, in a run without until, a holder that never releases.
func (x *execution) explainEndless(err error) error {
	limit, ok := errors.AsType[*kernel.LimitError](err)
	if !ok {
		return err
	}
	if x.awaitsSuccessor() {
		return &longTakeoverError{limit, x.params["takeover"], x.nodes[0]}
	}
	if x.sc.Until != nil {
		return err
	}
	w := x.rec.World()
	for _, key := range x.stage.Locks {
		a, ok := w.Actor(w.Truth[key].Owner)
		if !ok || a.State != trace.StateDone {
			continue
		}
		if _, unreleased := a.Belief(key); unreleased {
			return fmt.Errorf(`%w; %s has no steps left and still holds %s: add "release", "exit" or an "until" line`,
				err, a.Name, key)
		}
	}
	return err
}
