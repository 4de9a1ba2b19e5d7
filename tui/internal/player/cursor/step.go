package cursor

import (
	"time"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline"
)

// Timeline returns the timeline of the shown run.
func (c *Cursor) Timeline() *timeline.Timeline { return c.run.Timeline }

// Step returns the cursor's step: 0 at the opening, and one more than the last at the summary.
func (c *Cursor) Step() int { return c.step }

// SetStep goes to a step, or to the nearest one that exists. A duel's run has no summary, and a watched
// one begins with its first request.
func (c *Cursor) SetStep(step int) {
	first, last := 0, c.Timeline().Len()
	if c.variants.Watching() && !c.Changed() {
		first = route.FirstWatchedStep(c.run.OnRoute)
	}
	c.step, c.mode = max(first, min(step, last+1)), reading
	if r := c.DuelRun(); r != nil {
		c.step = c.ShownStep()
		c.duel.Follow(r.RoundName, r.Position)
	}
	if c.step > last {
		c.mode = summingUp
	}
	if !c.Changed() {
		c.origin = bookmark{variant: c.variant, step: c.step}
	}
}

// ShownStep returns the cursor's step, which is the last one at the summary.
func (c *Cursor) ShownStep() int { return min(c.step, c.Timeline().Len()) }

// Now returns the time at the cursor.
func (c *Cursor) Now() string { return i18n.Duration(time.Duration(c.Timeline().At(c.ShownStep()))) }

// bookmark is the last step in an unchanged variant, to which the user returns after a what-if.
type bookmark struct {
	variant string
	step    int
}

// OriginStep returns the step at which the user left an own variant's origin, or 0 if that is unknown.
func (c *Cursor) OriginStep() int {
	if c.origin.variant != c.run.Setup.Variant {
		return 0
	}
	return c.origin.step
}

// MarkLeft remembers the step at which the user leaves the shown variant.
func (c *Cursor) MarkLeft() { c.left[c.variant] = c.step }

// LeftAt returns the step that [Cursor.MarkLeft] has remembered for a variant, if any.
func (c *Cursor) LeftAt(variant string) (step int, ok bool) {
	step, ok = c.left[variant]
	return step, ok
}

// ForgetLeft forgets those steps, which no longer match once the user has moved.
func (c *Cursor) ForgetLeft() { clear(c.left) }
