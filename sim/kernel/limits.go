package kernel

import (
	"cmp"
	"fmt"
	"time"
)

// Limits bound a run. A zero field means the one of [DefaultLimits].
type Limits struct {
	Steps   uint64        // events executed
	Instant uint64        // events executed at one instant
	Time    time.Duration // virtual time
	Stall   time.Duration // real time that one task may run without giving control back
}

// DefaultLimits are far above what any lesson needs, and low enough for a
// scenario that never ends to be told so within a few seconds.
var DefaultLimits = Limits{Steps: 5_000_000, Instant: 500_000, Time: 24 * time.Hour, Stall: 5 * time.Second}

func (l Limits) withDefaults() Limits {
	l.Steps = cmp.Or(l.Steps, DefaultLimits.Steps)
	l.Instant = cmp.Or(l.Instant, DefaultLimits.Instant)
	l.Time = cmp.Or(l.Time, DefaultLimits.Time)
	l.Stall = cmp.Or(l.Stall, DefaultLimits.Stall)
	return l
}

// check returns a [*LimitError] if the steps of the run or of this instant exceed l.
func (l Limits) check(at Time, steps, instant uint64) error {
	switch {
	case instant > l.Instant:
		return &LimitError{Limit: limitInstant, Value: fmt.Sprint(l.Instant), At: at}
	case steps > l.Steps:
		return &LimitError{Limit: "steps", Value: fmt.Sprint(l.Steps), At: at}
	case at > Time(l.Time):
		return &LimitError{Limit: LimitTime, Value: l.Time.String(), At: at}
	}
	return nil
}

// LimitEvents is the limit on the length of the record, which the recorder sets.
const LimitEvents = "events"

// LimitTime is the limit on virtual time.
const LimitTime = "virtual time"

const limitInstant = "steps at one instant"

// LimitError reports which limit a run has reached.
type LimitError struct {
	Limit string // "steps", "steps at one instant", LimitTime or LimitEvents
	Value string
	At    Time // virtual time at which it was reached
}

func (e *LimitError) Error() string {
	at, hint := time.Duration(e.At).Round(time.Millisecond), "does something in it repeat for ever? (\"until\" ends it earlier)"
	switch e.Limit {
	case LimitEvents:
		return fmt.Sprintf("the run reached its limit of %s events at %v: fewer clients or an earlier end (\"until\") keep it below", e.Value, at)
	case limitInstant:
		return fmt.Sprintf("the run reached its limit of %s %s at %v: something in it repeats for ever and takes no time", e.Value, e.Limit, at)
	case LimitTime:
		return fmt.Sprintf("the run is longer than %s of virtual time, and goes on at %v: %s", e.Value, at, hint)
	}
	return fmt.Sprintf("the run reached its limit of %s %s at %v: %s", e.Value, e.Limit, at, hint)
}
