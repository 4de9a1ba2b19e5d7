package inspect

import (
	"cmp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Safeguard is what has held one of two clients back in a run that breaks no rule. Any event may be nil.
type Safeguard struct {
	Client, Other string
	Wait          *trace.Event // the call of a step in which the client has waited for the other

	// The client's last setback is one of these.
	Failure *trace.Event // the return of a step
	Stop    *trace.Event // the call of a stop whose condition is true
	Skip    *trace.Event // the return of a statement whose condition is false
	NoRows  *trace.Event // the execution of a write that changes no row of a table that the other has changed

	// Learned is the return that has set the variable of that condition. Without a setback, it is the first one from
	// the wait on whose value differs from the other client's.
	Learned *trace.Event
	// Variable is that variable, with the value that Learned has given it.
	Variable trace.Variable
}

// Step returns the step at which the safeguard shows best, or 0 if there is none.
func (s Safeguard) Step() int {
	if e := cmp.Or(s.Failure, s.NoRows, s.Learned, s.Wait); e != nil {
		return e.Step
	}
	return 0
}

// Contested reports whether the client has waited for the other one, or has begun before that one's first write.
// Otherwise the two have only run one after the other.
func (s Safeguard) Contested(t *trace.Trace) bool {
	write := First(t, func(e *trace.Event) bool { return ChangesData(e) && e.Peer != s.Client })
	if s.Wait != nil || write == nil {
		return s.Step() > 0
	}
	return s.Step() > 0 && Last(t, write.Step, func(e *trace.Event) bool { return Executes(e, s.Client) }) != nil
}

// SafeguardOf returns the safeguard of a run with two clients. It is zero if the run shows none.
func SafeguardOf(t *trace.Trace) (s Safeguard) {
	waits := func(e *trace.Event) bool { return waitsForOther(t, e) }
	isSetback := func(e *trace.Event) bool {
		return fails(e) || stops(e) || skipsStatement(e) && lastSet(t, e.Actor, e.SkippedBy().Name, e.Step) != nil
	}
	comesTooLate := func(e *trace.Event) bool {
		return changesNoRow(e) && OtherBetween(t, t.Event(1), e, changesTableOf(e)) != nil
	}
	last := cmp.Or(Last(t, t.Len(), isSetback), Last(t, t.Len(), comesTooLate), Last(t, t.Len(), waits))
	if last == nil {
		return s
	}
	s.Client = Client(last)
	wait := LastOf(t, s.Client, last.Step, waits)
	if wait != nil {
		s.Wait, s.Other = LastOf(t, s.Client, wait.Step, isCall), otherCaller(t, wait)
	}
	switch {
	case fails(last):
		s.Failure = last
	case stops(last):
		s.Stop = last
		s.learn(t, *last.Tested, last.Step)
	case skipsStatement(last):
		s.Skip = last
		s.learn(t, *last.SkippedBy(), last.Step)
	case changesNoRow(last):
		s.NoRows = last
	default:
		s.learnDifference(t, last.Step)
	}
	return s
}

// learn finds the return that has set the variable of a condition. A variable can also be NULL because its step was
// skipped, and then there is none. If it is NULL because its statement has failed, that failure is the setback.
func (s *Safeguard) learn(t *trace.Trace, tested trace.Variable, step int) {
	switch e := lastSet(t, s.Client, tested.Name, step); {
	case e == nil || e.KeptValue(tested.Name) != tested.Value:
	case tested.Value == trace.Null && fails(e):
		s.Failure, s.Stop, s.Skip = e, nil, nil
	default:
		s.Learned, s.Variable = e, tested
	}
}

// learnDifference finds the first variable after a step in which the client keeps another value than the other one.
func (s *Safeguard) learnDifference(t *trace.Trace, step int) {
	for e := range Between(t, step+1, t.Len()) {
		if e.Actor != s.Client {
			continue
		}
		for _, v := range e.AllKept() {
			if theirs := lastSet(t, s.Other, v.Name, e.Step); theirs != nil && theirs.KeptValue(v.Name) != v.Value {
				s.Learned, s.Variable = e, v
				return
			}
		}
	}
}

func isCall(e *trace.Event) bool { return e.Kind == trace.KindCall }

func fails(e *trace.Event) bool {
	return e.Outcome != "" && e.Outcome != trace.OutcomeOK && !verbs.Has(e.Act().Verb, verbs.Releases)
}

func stops(e *trace.Event) bool { return e.Tested != nil && verbs.Is(e.Act().Verb, verbs.Stop) }

func skipsStatement(e *trace.Event) bool {
	return e.SkippedBy() != nil && verbs.Has(e.Act().Verb, verbs.SQL)
}

func changesNoRow(e *trace.Event) bool {
	return RunsStep(e) && e.Request().Purpose == trace.PurposeWrite && e.Answer().Rows && e.Answer().Count == 0
}

// changesTableOf returns a test for the events that change a row of a statement's table.
func changesTableOf(statement *trace.Event) func(*trace.Event) bool {
	inTable := func(c trace.KeyChange) bool { return strings.EqualFold(c.Table, statement.Request().Target) }
	return func(e *trace.Event) bool { return ChangesData(e) && slices.ContainsFunc(e.Changes, inTable) }
}

// lastSet returns the return that has last set a client's variable.
func lastSet(t *trace.Trace, client, variable string, step int) *trace.Event {
	return LastOf(t, client, step, func(e *trace.Event) bool { return e.KeptValue(variable) != "" })
}

// otherCaller returns the last client to begin a step before an event about another one, or "".
func otherCaller(t *trace.Trace, e *trace.Event) string {
	call := OtherBetween(t, t.Event(1), e, isCall)
	if call == nil {
		return ""
	}
	return call.Actor
}

// waitsForOther reports whether a store holds a request back for a lock, or refuses one to an attempt that
// succeeds later.
func waitsForOther(t *trace.Trace, e *trace.Event) bool {
	if e.Hold != nil {
		return e.Hold.For != trace.ObjectPool && e.Hold.For != trace.ObjectServer && otherCaller(t, e) != ""
	}
	if e.Kind != trace.KindExec || e.Request().Purpose != trace.PurposeTake || e.Effect != trace.EffectRefused {
		return false
	}
	owner := t.At(e.Step).Truth[e.Request().Lock].Owner
	return owner != "" && owner != e.Peer && StepEnd(t, e).Outcome == trace.OutcomeOK
}
