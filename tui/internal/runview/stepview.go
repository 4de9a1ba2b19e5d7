package runview

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// stepView is a view with the facts at its cursor. It lives for one frame.
type stepView struct {
	View
	timeline *timeline.Timeline
	plan     *lanePlan
	step     int               // the step shown; the last one at the summary
	atEnd    bool              // the cursor is at the summary
	world    timeline.Snapshot // after step

	whole   bool                     // one pane fills the screen, so long lines wrap
	watched map[trace.KeyID][]string // cache of watchers
}

func newStepView(v View) *stepView {
	tl := v.Run.Timeline
	step := min(v.Cursor, tl.Len())
	v.HideFuture = v.HideFuture || v.Asking || v.Presenting
	v.HideVerdict = v.HideVerdict || v.Asking
	c := v.Run.planFor(planKey{max(v.mainWidth(), laneScreen) - gutter, v.FirstLane, v.Sign.Ellipsis, v.Width < laneScreen})
	return &stepView{View: v, timeline: tl, plan: c, step: step, atEnd: v.Cursor > step, world: tl.Snapshot(step)}
}

// tr returns an interface text in the view's language.
func (s *stepView) tr(id i18n.Text) string { return id.In(s.Lang) }

// trf is tr with arguments filled in.
func (s *stepView) trf(id i18n.Text, args ...any) string { return id.Format(s.Lang, args...) }

// invariant returns the rule that an invariant checks.
func (s *stepView) invariant(name string) string {
	if title := s.Run.Text(s.Lang).Invariants[name]; title != "" {
		return title
	}
	return name
}

// event returns the event under the cursor, or nil before the first step.
func (s *stepView) event() *trace.Event {
	if s.step == 0 {
		return nil
	}
	return s.timeline.Trace.Event(s.step)
}

// content fills a pane. Unless the user scrolls, line top is the first one shown.
type content struct {
	title string
	lines []cells.Line
	top   int
}

// pane returns a pane's content for the given size.
func (s *stepView) pane(p Pane, width, height int) content {
	switch p {
	case PaneNarration:
		return s.mainText(width)
	case PaneStore:
		return s.stores(width, height)
	case PaneInvariants:
		return s.invariants(width)
	case PaneCode:
		return s.code(width, height)
	case PaneCounters:
		return s.counts(width)
	default:
		return content{title: s.tr(txt.PaneLanes)}
	}
}

// scrolled returns the visible lines after scrolling, and the index of the first.
func (c *content) scrolled(by, height int) (top int, lines []cells.Line) {
	top = max(0, min(c.top+by, len(c.lines)-height))
	return top, c.lines[top:min(top+height, len(c.lines))]
}
