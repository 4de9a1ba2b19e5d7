// Package display holds how the run at the cursor is shown: panes, code, dialogs, prompts and motion.
// It builds the view that package runscreen draws, and never moves to another step.
package display

import (
	"github.com/lockstep-sim/lockstep/tui/internal/player/cursor"
	"github.com/lockstep-sim/lockstep/tui/internal/player/duel"
	"github.com/lockstep-sim/lockstep/tui/internal/player/learner"
	"github.com/lockstep-sim/lockstep/tui/internal/player/runs"
	"github.com/lockstep-sim/lockstep/tui/internal/player/variants"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// State holds the user's choices about the screen, and whatever is open on it.
type State struct {
	app      *screen.App
	jobs     *runs.Jobs
	variants *variants.Set
	duel     *duel.State
	cursor   *cursor.Cursor
	learner  *learner.Record

	settings runscreen.Settings
	layouts  runscreen.Cache
	beside   beside
	noFuture bool // the user has hidden the later steps of a duel's runs

	dialog  *Dialog
	search  screen.TextSearch
	naming  screen.Prompt // the new name of an own variant
	pointer int
	grip    int
	warned  bool

	playback *Playback // nil while paused
	speed    int       // an index into speeds
	travel   *travel   // nil while the picture rests
}

// New returns the display with which a lesson opens.
func New(
	app *screen.App, jobs *runs.Jobs, variants *variants.Set, duel *duel.State,
	cursor *cursor.Cursor, learner *learner.Record,
) *State {
	d := &State{
		app: app, jobs: jobs, variants: variants, duel: duel, cursor: cursor, learner: learner, speed: normalSpeed,
	}
	d.ResetForVariant()
	return d
}

// ResetForVariant closes panes and code, and shows the picture or the messages, as the lesson prefers.
func (d *State) ResetForVariant() {
	d.settings = runscreen.Settings{Messages: d.variants.Lesson().Messages}
}

// ResetForActivity closes panes and code, and shows the picture.
func (d *State) ResetForActivity() { d.settings, d.warned = runscreen.Settings{}, false }

// ResetForRun ends the playback, the renaming and the dialog, which were about the previous run.
func (d *State) ResetForRun() {
	d.Pause()
	d.EndNaming()
	d.CloseDialog()
}

// ResetForStep ends the scrolling, the highlight and the motion of the previous step.
func (d *State) ResetForStep() {
	d.settings.Scroll, d.settings.CodeScroll = 0, 0
	d.warned = false
	d.ClearPointer()
	d.Settle()
}

// ForgetLayouts makes the next frame lay out the runs again.
func (d *State) ForgetLayouts() { d.layouts.Forget() }

// beside is the other half of a comparison. Its run is nil while it loads.
type beside struct {
	variant string
	run     *runs.Run
}

// Beside returns the run that is shown beside the cursor's, or nil.
func (d *State) Beside() *runs.Run { return d.beside.run }

// SetBeside shows a variant beside the cursor's. A nil run removes it.
func (d *State) SetBeside(variant string, run *runs.Run) { d.beside = beside{variant, run} }

// Pointer returns the highlighted answer, patch or guess, from 1. It is 0 for none.
func (d *State) Pointer() int { return d.pointer }

// MovePointer moves the highlight among n choices, and stops at their ends.
func (d *State) MovePointer(by, n int) { d.pointer = max(1, min(d.pointer+by, n)) }

// ClearPointer removes the highlight.
func (d *State) ClearPointer() { d.pointer = 0 }

// Grip returns the card's row in which the mouse was pressed on a dial, or 0.
func (d *State) Grip() int { return d.grip }

// SetGrip sets that row.
func (d *State) SetGrip(row int) { d.grip = row }

// Warned reports whether this screen has said that the next enter gives its answer away.
func (d *State) Warned() bool { return d.warned }

// SetWarned records that it has.
func (d *State) SetWarned() { d.warned = true }
