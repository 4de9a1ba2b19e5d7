package transcript

import (
	"fmt"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// details returns the lines below a step: its changes to keys, owners and beliefs, and
// its violations.
func (t *transcript) details(e *trace.Event) []string {
	var out []string
	for _, c := range e.Changes {
		if e.Unreachable(c) {
			out = append(out, fmt.Sprintf(t.words.outOfReach, c.Store, c.Key))
		} else {
			out = append(out, t.change(c))
		}
	}
	for _, c := range t.timeline.OwnerChanges(e.Step) {
		out = append(out, t.tally(e.Actor, c.Lock, &c.Tally))
	}
	for _, b := range e.Beliefs {
		out = append(out, t.belief(b))
	}
	for _, v := range e.Violations {
		out = append(out, t.violation(v))
	}
	return out
}

func (t *transcript) change(c trace.KeyChange) string {
	value := t.said(c.Fact, c.Value)
	switch {
	case c.Deleted:
		return fmt.Sprintf(t.words.gone, c.Store, c.Key)
	case c.Store == c.Key && c.Seen > 0: // a resource, whose only key is itself
		return fmt.Sprintf(t.words.fenced, c.Key, value, c.Seen)
	case c.Store == c.Key:
		return fmt.Sprintf(t.words.value, c.Key, value)
	case c.Expires == 0 && c.Session != "":
		return fmt.Sprintf(t.words.session, c.Store, c.Key, value, c.Session)
	case c.Expires == 0:
		return fmt.Sprintf(t.words.endless, c.Store, c.Key, value)
	}
	return fmt.Sprintf(t.words.until, c.Store, c.Key, value, trace.Instant(c.Expires))
}

func (t *transcript) belief(b trace.Belief) string {
	switch {
	case !b.Holds:
		return fmt.Sprintf(t.words.holdsNot, b.Actor, b.Lock)
	case b.Until == 0:
		return fmt.Sprintf(t.words.holds, b.Actor, b.Lock)
	}
	return fmt.Sprintf(t.words.holdsUntil, b.Actor, b.Lock, trace.Instant(b.Until))
}

func (t *transcript) violation(v trace.Violation) string {
	name := v.Invariant
	if title := lessons.Invariant(name, t.opts.Lang); t.opts.Lang != i18n.English {
		name = title + "（" + name + "）"
	}
	return fmt.Sprintf(t.words.violation, name, t.said(v.Fact, v.Reason))
}
