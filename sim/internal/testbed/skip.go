package testbed

import (
	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// whySkipped returns the reason for leaving out a step, if there is one. A refusal is named before the others,
// because it also explains why variables have no value.
func (c *Client) whySkipped(s *Step) (why trace.Fact, skipped bool) {
	verb, lacksLock := s.Verb.Name, c.skipsAfterRefusal(s)
	switch {
	case lacksLock && c.stopped:
		return trace.NewFact("skipped-stopped", verb), true
	case lacksLock && c.holds(c.key(s)): // a second request failed while the first grant is open
		return trace.NewFact("skipped-nested", verb), true
	case lacksLock:
		return trace.NewFact("skipped", verb), true
	case c.returned && !c.cleansUp(s):
		return trace.NewFact("skipped-returned", verb), true
	}
	if name := c.missingValue(s); name != "" {
		return trace.NewFact("skipped-null", verb, name), true
	}
	if s.If != nil && !c.holdsTrue(s) {
		return trace.SkippedIf(verb, *c.show(s.If.Variable), c.spell(s.If)), true
	}
	return trace.Fact{}, false
}

// cleansUp reports whether a step releases a lock that the client holds, and thus runs after a stop.
func (c *Client) cleansUp(s *Step) bool {
	ownRelease := s.Verb.Has(verbs.Releases) && c.originalHolder(s) == nil && !s.flag(wrongID)
	return ownRelease && c.open(c.key(s), s.mode()) != nil
}

// skipsAfterRefusal reports whether a step is left out because the lock was not granted. A release that
// it skips closes its refused attempt.
//
// Releases of earlier grants always run. New attempts, inspections and releases under another
// id run unless the client has stopped. If the client has or-continue, or the step handles the refusal,
// only steps that need the missing lease are left out.
func (c *Client) skipsAfterRefusal(s *Step) bool {
	if s.attempts() || s.Verb.Has(verbs.RunsAfterRefusal) || c.originalHolder(s) != nil || s.flag(wrongID) {
		return c.stopped
	}
	if !c.refused() {
		return false
	}
	if !s.Verb.Has(verbs.Releases) {
		goesOn := c.grants[len(c.grants)-1].ignored || !c.stopped && c.handlesRefusal(s)
		return !goesOn || s.Verb.Has(verbs.Renews) && c.lease() == nil
	}
	g := c.open(c.key(s), s.mode())
	if g != nil && g.lease == nil {
		g.over = true
	}
	return g == nil || g.lease == nil
}

// handlesRefusal reports whether a step has a true condition, and is meant to run without the lock. That holds
// for a step that ends the script, and for one whose variable was set by a refusal or after it. A variable
// that is NULL only because its step was skipped decides nothing.
func (c *Client) handlesRefusal(s *Step) bool {
	if s.If == nil || !c.holdsTrue(s) {
		return false
	}
	v, isSet := c.variables[s.If.Variable]
	return isSet && s.Verb.Has(verbs.Returns|verbs.Ends) || v.afterRefusal
}

// skip records a skipped step. Its variables lose their values, but as in any language, a false condition
// assigns nothing.
func (c *Client) skip(s *Step, why trace.Fact, last bool) {
	c.x.rec.Add(trace.Event{Actor: c.Name, Kind: trace.KindReturn, Action: s.action(), Fact: why, State: ending(last)})
	c.addResult(s, trace.OutcomeSkipped, why)
	if s.If == nil || c.holdsTrue(s) {
		for _, name := range s.Into {
			delete(c.variables, name)
		}
	} else if s.attempts() {
		c.bypassedAttempt = true
	}
}
