// Package move takes the player to another step, variant or screen. It loads the runs that this needs, and
// updates the cursor, the learner's record and the display together.
package move

import (
	"slices"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
	"github.com/lockstep-sim/lockstep/tui/internal/player/cursor"
	"github.com/lockstep-sim/lockstep/tui/internal/player/display"
	"github.com/lockstep-sim/lockstep/tui/internal/player/duel"
	"github.com/lockstep-sim/lockstep/tui/internal/player/learner"
	"github.com/lockstep-sim/lockstep/tui/internal/player/runs"
	"github.com/lockstep-sim/lockstep/tui/internal/player/variants"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// Mover makes the moves. Nearly all state is in the parts that it updates.
type Mover struct {
	app      *screen.App
	jobs     *runs.Jobs
	loader   *runs.Loader
	variants *variants.Set
	duel     *duel.State
	cursor   *cursor.Cursor
	learner  *learner.Record
	display  *display.State

	reloaded func()
	painting position // that of the job in [runs.SlotPicture]
}

// New returns a mover. It calls reloaded whenever a saved file replaces the lesson's runs.
func New(
	app *screen.App, jobs *runs.Jobs, loader *runs.Loader, variants *variants.Set, duel *duel.State,
	cursor *cursor.Cursor, learner *learner.Record, display *display.State, reloaded func(),
) *Mover {
	return &Mover{
		app: app, jobs: jobs, loader: loader, variants: variants, duel: duel, cursor: cursor, learner: learner,
		display: display, reloaded: reloaded,
	}
}

// ToStep puts the cursor on a step of the loaded run. Step 0 shows the opening, and any
// step after the last shows the summary.
func (m *Mover) ToStep(step int) {
	m.display.Dismiss()
	m.cursor.ForgetLeft()
	m.SetStep(step)
	if m.cursor.PastLastStop() {
		m.learner.Finish()
	}
	m.display.WidenSearch()
}

// SetStep is like [Mover.ToStep], for a step that the user has not walked to. It keeps the dialog and the
// ways back, and does not count the variant as seen.
func (m *Mover) SetStep(step int) {
	m.cursor.SetStep(step)
	m.display.ResetForStep()
	if r := m.cursor.DuelRun(); r != nil {
		m.moveInDuelRun(r)
		return
	}
	m.cursor.SetAsking(m.learner.QuestionIsDue())
	if m.cursor.AtEnd() {
		m.display.ClosePane()
		m.display.CloseCode()
	}
	m.learner.RememberStep()
	m.noteBug()
}

// noteBug tells the duel if the screen shows a broken rule outside the duel's own runs.
func (m *Mover) noteBug() {
	if m.cursor.InActivity() {
		return
	}
	step := m.cursor.ShownStep()
	shown := isBrokenBy(m.cursor.Run(), step)
	if beside := m.display.Beside(); beside != nil {
		besideStep := beside.Timeline.SameInstant(m.cursor.Timeline(), step)
		if m.cursor.AtEnd() {
			besideStep = beside.Timeline.Len()
		}
		shown = shown || isBrokenBy(beside, besideStep)
	}
	if shown {
		m.duel.GiveAway()
	}
}

func isBrokenBy(run *runs.Run, step int) bool {
	violations := run.Timeline.Trace.Violations()
	return len(violations) > 0 && violations[0].Step <= step
}

// Advance moves by n steps. It stops at the last step first; the next call moves to the
// summary.
func (m *Mover) Advance(n int) {
	step, last := m.cursor.Step()+n, m.cursor.Timeline().Len()
	if m.cursor.Step() < last {
		step = min(step, last)
	}
	m.ToStep(step)
}

// ToEnd goes to the summary.
func (m *Mover) ToEnd() { m.ToStep(m.cursor.Timeline().Len() + 1) }

// Follow goes along a way. Until its runs are loaded, the screen stays as it is. Each of them changes
// the graph, so Follow then asks for the way again.
func (m *Mover) Follow(way func() route.Way) {
	s, again := m.cursor.Target(way()), func() { m.Follow(way) }
	switch missing := m.missingFor(s); {
	case s == nil:
	case missing != "":
		m.cursor.Want(missing)
		m.Fetch(runs.SlotRun, m.variants.SetupOf(missing), func(_ *runs.Run, err error) {
			if err != nil {
				m.refuse(err)
				return
			}
			m.cursor.Stay()
			again()
		})
	default:
		m.arrive(s)
	}
}

// missingFor returns a variant that must be loaded before a screen can be shown, or "".
func (m *Mover) missingFor(s *route.Screen) string {
	if s == nil || s.Variant == "" || s.Kind == route.KindEnding || s.Variant == m.cursor.Variant() {
		return ""
	}
	needed := []string{s.Variant}
	if all := m.variants.Main(); s.Follows {
		needed = all[:slices.Index(all, s.Variant)+1]
	}
	for _, name := range needed {
		if name != m.cursor.Variant() && m.variants.Known(name) == nil {
			return name
		}
	}
	return ""
}

// arrive shows a screen.
func (m *Mover) arrive(s *route.Screen) {
	switch {
	case s.Kind == route.KindWhy:
		m.showStop(s)
	case s.Phase != "":
		m.ShowStaticScreen(s)
	case s.Kind == route.KindEnding && m.cursor.InActivity():
		m.SwitchTo(s.Variant, m.ToEnd)
	case s.Kind == route.KindEnding:
		m.ToEnd()
	case s.Variant != m.cursor.Variant() || m.cursor.OnStaticScreen():
		m.SwitchTo(s.Variant, func() {
			m.display.CloseCode()
			m.arrive(s)
		})
	default:
		m.cursor.SetFollows(s.Follows)
		m.ToStep(s.Step)
		m.cursor.SetAsking(s.Kind == route.KindQuestion)
	}
}

// Leave closes the player.
func (m *Mover) Leave() {
	m.display.CloseDialog()
	m.jobs.CancelAll()
	m.app.Pop()
}
