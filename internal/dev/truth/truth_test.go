package truth

import (
	"fmt"
	"slices"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// A figure covers all steps, so this checks the picture of every stop.
func TestSigns_agreeWithRun(t *testing.T) {
	Each(t, func(t *testing.T, r Run) {
		for _, lie := range evidenceOf(r).lies(signsOf(r.Scene)) {
			t.Error(lie)
		}
	})
}

// lies describes all that some signs and the lines of the locks say against the evidence.
func (v *evidence) lies(signs []sign) (found []string) {
	for _, s := range signs {
		found = append(found, claim{s, v, v.eventOf(s.Step)}.lies()...)
	}
	return slices.Concat(found, v.missingRings(signs), v.strayLines())
}

func describe(e *trace.Event) string {
	return fmt.Sprintf("event %d at %v ms: %s %s %s %q → %q",
		e.Step, float64(e.At)/1e6, e.Actor, e.Kind, e.Peer, e.Text, e.Reply)
}

func (c claim) lies() (found []string) {
	report := func(what string) {
		found = append(found, fmt.Sprintf("%s: %s; lane %s, %s", c.Style, what, c.name(), describe(c.e)))
	}
	if holds := rules[c.Style]; holds == nil {
		report("the style has no rule")
	} else if !holds(c) {
		report("the sign is untrue")
	}
	says := claim.says
	if own := labelRules[c.Style]; own != nil {
		says = own
	}
	for _, form := range c.Forms {
		if !says(c, form.En) {
			report(fmt.Sprintf("the label %q is untrue, or not among the wordings", form.En))
		}
	}
	return found
}

// missingRings lists the refusals of a lock that a client hears of, and that have no ring. A client
// is not refused if it joins a queue or gets the lock with its next requests, or by one server of several.
func (v *evidence) missingRings(signs []sign) (found []string) {
	for _, e := range v.events {
		lane := v.lanes[e.Actor]
		if e.Kind != trace.KindReceive || v.run.RoleOf(lane) != trace.RoleClient || !refuses(e) {
			continue
		}
		if w := v.before(e); actor(w, e.Actor).Asks == "" || len(w.Trusted) > 1 {
			continue
		}
		round := v.round(e)
		getsOn := slices.ContainsFunc(round, func(e *trace.Event) bool {
			return e.Outcome == "ok" || len(v.part(e, trace.KindExec).Changes) > 0
		})
		ringed := slices.ContainsFunc(signs, func(s sign) bool {
			at := v.eventOf(s.Step)
			return s.Style == "refused" && s.Lane == lane && (at.Msg == e.Msg || slices.Contains(round, at))
		})
		if !getsOn && !ringed {
			found = append(found, "a refusal has no ring; "+describe(e))
		}
	}
	return found
}

// strayLines describes the first step at which a lock's line is with a client that owns nothing, or
// the only lock lies free although it has an owner or nobody can take it.
func (v *evidence) strayLines() []string {
	for step := range v.run.Steps {
		for _, line := range v.run.Lines {
			c := claim{sign{Lane: line.Lane.At(step), Step: step}, v, v.eventOf(step)}
			switch {
			case c.Lane == scene.None:
			case c.Lane != v.run.Home && !c.owns():
				return []string{"the lock's line is not with an owner; " + describe(c.e)}
			case c.Lane != v.run.Home || len(v.run.Lines) > 1:
			case len(v.after(c.e).Tally(v.trace.Header().Lock).Owners) > 0:
				return []string{"the lock's line is free, but it has an owner; " + describe(c.e)}
			case line.Barred.At(step) != v.barred(c.e):
				return []string{"the lock's line is wrong about the lock-delay; " + describe(c.e)}
			}
		}
	}
	return nil
}
