// Package runview draws a recorded run at one step. It handles no input: a frame is a
// function of a [View], and its cost does not depend on the length of the run.
//
// From the top, a frame has the header, the lanes with each actor's belief, a ruled line
// for the whole run, one text about the step, and the code. A lanePlan fixes the lanes for the
// whole run. A step keeps its row only if no later row repeats it, so a request and its
// reply end up in one row.
package runview

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/match"
)

// View holds everything that determines a frame.
type View struct {
	*looks.Theme
	Settings
	Lang          i18n.Lang
	Width, Height int // of the terminal; the last row stays free for the footer

	Lesson  catalog.Lesson
	Variant string
	Run     *Run
	Cursor  int // a step; 0 shows the question, and one past the last step the summary
	Hits    match.Hits
	Playing string // the speed during playback, else empty

	VariantKey, TextKey string          // labels of the keys that the summary suggests
	After               catalog.Variant // the variant that the summary suggests, if it has a name
	HideAfter           bool            // After has no sign
	HidePoints          bool            // the summary omits the points to remember, which would give later answers away
	Score               string          // how the user's guesses came out, for the summary
	Next                []cells.Line    // lines that close the summary
	Yours               []string        // the user's own variants, listed on a wide screen

	Panel       int    // rows above the footer that the caller fills; see [Frame.Panel]
	HideVerdict bool   // variants have no sign, which would give the outcome away
	Own         bool   // the variant is the user's own
	Asking      bool   // a question about the next step is open, so nothing later shows
	Beside      *Other // the variant to show side by side, or nil

	Presenting bool
	Prompt     []string // replaces the step's text while presenting
	Command    string   // opens this moment; shown while presenting
}

// Other is the variant that a view is compared with.
type Other struct {
	Variant          string
	Run              *Run
	Own, HideVerdict bool
}

// Narration returns the current step's text and the rules that it breaks, wrapped to width.
func (v View) Narration(width int) []cells.Line { return newStepView(v).narration(width).lines }

// Panel returns the blank rectangle that View.Panel asks for. On a small screen it may
// have fewer rows.
func (f *Frame) Panel() cells.Rect { return f.layout.panel }

// Settings are the user's choices about how to look at a run.
type Settings struct {
	Focus      Pane
	Enlarged   bool // the focused pane fills the screen
	Scroll     int  // lines by which the focused pane is scrolled
	HideFuture bool
	FirstLane  int // selects the actors with their own lane; see [Frame.ShiftLanes]
}

// Frame is a view that has been laid out.
type Frame struct {
	view   *stepView
	layout layout
}

// Frame lays the view out.
func (v View) Frame() *Frame {
	s := newStepView(v)
	l := s.layOut()
	s.whole = l.enlarged
	return &Frame{s, l}
}

// Enlarged reports whether one pane fills the screen, by choice or for lack of room.
func (f *Frame) Enlarged() bool { return f.layout.enlarged }

// Rect returns a pane's rectangle without its title. A hidden pane has no height.
func (f *Frame) Rect(p Pane) cells.Rect { return f.layout.panes[p] }

// PaneAt returns the pane at a screen position, if any.
func (f *Frame) PaneAt(x, y int) (Pane, bool) {
	for p := range NumPanes {
		r := f.Rect(p)
		if p != PaneLanes && r.H > 0 {
			r.Y, r.H = r.Y-1, r.H+1 // the title belongs to it
		}
		if r.Contains(x, y) {
			return p, true
		}
	}
	return 0, false
}

// StepAt returns the step in screen row y of the lanes, or -1.
func (f *Frame) StepAt(y int) int {
	rows, i := f.rows(), y-f.Rect(PaneLanes).Y
	if f.view.Beside != nil || i < 0 || i >= len(rows) || rows[i].kind != rowStep {
		return -1
	}
	return rows[i].step
}

// Scrolled returns the value of Scroll after moving the focused pane by some lines,
// but not beyond its content.
func (f *Frame) Scrolled(by int) int {
	s := f.view
	r := f.Rect(s.Focus)
	if r.H <= 0 {
		return 0
	}
	c := s.pane(s.Focus, r.W-paneMargin, r.H)
	from, _ := c.scrolled(s.Scroll, r.H)
	to, _ := c.scrolled(from-c.top+by, r.H)
	return to - c.top
}

// Overflow describes the content that does not fit in a frame.
type Overflow struct {
	Step      bool // the sentence generated for the current step is cut
	Lanes     bool // some actors share a lane or have none
	Narration int  // lines that do not fit in the narration pane, if it is shown
}

// Overflow returns what does not fit.
func (f *Frame) Overflow() (o Overflow) {
	s, r := f.view, f.Rect(PaneNarration)
	for actor := range s.plan.of {
		o.Lanes = o.Lanes || !s.plan.hasOwnLane(actor) && !s.plan.hidden
	}
	if r.H > 0 {
		o.Narration = max(0, len(s.mainText(r.W-paneMargin).lines)-r.H)
		o.Step = o.Narration > 0 && s.step > 0 && !s.atEnd && len(s.timeline.MarksOn(s.step)) == 0
	}
	return o
}

// ShiftLanes returns the FirstLane that gives a lane to the next (direction > 0) or previous
// actor without one, and that actor's name. Clients come before stores and resources, and
// the usual lanes follow the last. A positive nth goes to that client instead. ok is false
// if every actor has a lane.
func (f *Frame) ShiftLanes(direction, nth int) (first int, name string, ok bool) {
	s := f.view
	order := s.Run.actorsByRole()
	if len(order) == 0 || s.FirstLane == 0 && !f.Overflow().Lanes {
		return 0, "", false
	}
	by := -1
	if direction > 0 {
		by = 1
	}
	first = min(s.FirstLane, len(order)) + by
	for first > 0 && first < len(order) && s.plan.hasOwnLane(order[first]) {
		first += by
	}
	if nth > 0 {
		first = min(nth, len(s.Run.withRole(trace.RoleClient))) - 1
	}
	if first < 0 || first >= len(order) {
		first = 0
	}
	return first, s.Run.name(order[first]), true
}
