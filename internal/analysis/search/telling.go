package search

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/story"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// untold says how a library that reports losses fails a holder, although a known limit explains
// the loss itself. Its value is the harm, with the holder as {actor}. The zero value means that it does not.
type untold = i18n.Text

var (
	toldLate  = i18n.New("another client gets the lock before {actor} is told of its loss", "{actor} 还没得知锁已丢失，另一个客户端就拿到了锁")
	neverTold = i18n.New("{actor} loses the lock, and still believes that it holds it after the store's next answer",
		"{actor} 丢了锁，却在存储再次应答之后仍以为自己持有")
)

// untold judges a run with one fault that gives two believers.
func (o Outcome) untold(invariant string) untold {
	l, faults := libraryOf(o.Story.Base), o.Story.Deviations
	if l == nil || !l.Tells || len(faults) != 1 || invariant != "mutual-exclusion" || o.Limit(invariant) == "" {
		return untold{}
	}
	switch v := o.violation(invariant); {
	case o.believesOn(v):
		return neverTold
	case faults[0].Class == story.Partition && o.Limit(invariant) == Unnoticed: // nothing kept it from acting
		return toldLate
	}
	return untold{}
}

// firstBeliever returns the client that held the lock just before a violation, or "".
func firstBeliever(t *trace.Trace, lock string, v trace.StepViolation) string {
	before := t.At(v.Step - 1)
	return cmp.Or(before.Believers(lock)...)
}

// believesOn reports whether the earlier of two believers asks the store about the lock, and still
// believes a second after the answer.
func (o Outcome) believesOn(v trace.StepViolation) bool {
	lock := o.Story.Base.Scenario.Lock()
	holder := firstBeliever(o.Trace, lock, v)
	asked := firstEvent(o.Trace, func(e *trace.Event) bool {
		return e.Step > v.Step && e.Kind == trace.KindExec && e.Peer == holder && strings.Contains(e.Text, lock)
	})
	answer := firstEvent(o.Trace, func(e *trace.Event) bool { return asked != nil && e.Kind == trace.KindReceive && e.Msg == asked.Msg })
	if answer == nil {
		return false
	}
	ends := firstEvent(o.Trace, func(e *trace.Event) bool {
		return e.Step > v.Step && slices.ContainsFunc(e.Beliefs, func(b trace.Belief) bool { return b.Actor == holder && !b.Holds })
	})
	return ends != nil && time.Duration(ends.At-answer.At) > time.Second
}
