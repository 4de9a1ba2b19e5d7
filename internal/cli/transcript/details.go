package transcript

import (
	"strings"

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
			out = append(out, t.format(keyUnreachable, c.Store, c.Key))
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
	value := t.fact(c.Fact, c.Value)
	switch {
	case c.Deleted:
		return t.format(keyGone, c.Store, c.Key)
	case c.Store == c.Key && c.Seen > 0: // a resource, whose only key is itself
		return t.format(newFencedValue, c.Key, value, c.Seen)
	case c.Store == c.Key:
		return t.format(newValue, c.Key, value)
	case c.Expires == 0 && c.Session != "":
		return t.format(keyOfSession, c.Store, c.Key, value, c.Session)
	case c.Expires == 0:
		return t.format(keyWithoutExpiry, c.Store, c.Key, value)
	}
	return t.format(keyExpires, c.Store, c.Key, value, trace.Instant(c.Expires))
}

func (t *transcript) belief(b trace.Belief) string {
	switch {
	case !b.Holds:
		return t.format(believesNot, b.Actor, b.Lock)
	case b.Until == 0:
		return t.format(believes, b.Actor, b.Lock)
	}
	return t.format(believesUntil, b.Actor, b.Lock, trace.Instant(b.Until))
}

func (t *transcript) violation(v trace.Violation) string {
	name := v.Invariant
	if title := lessons.Invariant(name, t.opts.Lang); t.opts.Lang != i18n.English {
		name = title + "（" + name + "）"
	}
	return t.format(violated, name, t.fact(v.Fact, v.Reason))
}

// tally says who owns a lock and, with several servers, by what majority.
func (t *transcript) tally(store, lock string, v *trace.Tally) string {
	owners := strings.Join(v.Owners, t.format(comma))
	switch {
	case v.Silent():
		return t.format(ownerUnknown, store, lock)
	case len(v.Owners) > 1:
		return t.format(lockShared, store, lock, owners)
	case v.Agree > 0:
		return t.format(lockByMajority, store, lock, owners, v.Agree, v.Of)
	case owners != "":
		return t.format(lockOwned, store, lock, owners)
	case len(v.Votes) > 0:
		var votes []string
		for _, o := range v.Votes {
			votes = append(votes, t.format(serversOf, o.Owner, o.Servers))
		}
		if v.Down > 0 {
			votes = append(votes, t.format(serversDown, v.Down))
		}
		return t.format(noMajority, store, lock, v.Of, strings.Join(votes, t.format(comma)))
	default:
		return t.format(lockFree, store, lock)
	}
}
