// Package player is the screen that steps through a lesson's runs. It owns the cursor,
// the keys and the loading of runs; package runview does the drawing.
package player

import (
	tea "github.com/charmbracelet/bubbletea"

	"github.com/lockstep-sim/lockstep/internal/timeline"
	"github.com/lockstep-sim/lockstep/tui/internal/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/runview"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// Player is the user's position in one lesson.
type Player struct {
	app    *screen.App
	loader *Loader
	keys   []screen.Key

	lesson  catalog.Lesson
	variant string       // the variant shown
	want    string       // the variant requested; differs from variant while it loads
	run     *runview.Run // nil until loaded
	err     error        // why loading failed

	step     int            // the cursor; see [Player.MoveTo]
	left     map[string]int // the step at which each variant was left; moving clears it
	settings runview.Settings
	overflow runview.Overflow // of the frame drawn last, for the hints below it
	search   screen.Search

	playing bool
	playRun int // counts the starts of playback
	speed   int // index into speeds
}

// New returns a player that loads its run when it is pushed. An empty variant means
// the lesson's first.
func New(app *screen.App, loader *Loader, id, variant string) *Player {
	l := app.Contents.Find(id)
	if variant == "" && len(l.Variants) > 0 {
		variant = l.Variants[0].Name
	}
	p := &Player{app: app, loader: loader, lesson: l, variant: variant, want: variant, speed: normalSpeed}
	p.keys = p.declareKeys()
	return p
}

// Translate implements [screen.Translator].
func (p *Player) Translate() {
	p.lesson = p.app.Contents.Find(p.lesson.ID)
	p.findAgain()
}

// Receive implements [screen.Worker].
func (p *Player) Receive(msg tea.Msg) {
	switch msg := msg.(type) {
	case openedMsg:
		p.opened(msg)
	case tickMsg:
		p.ticked(msg)
	}
}

// LessonText implements [page.LessonScreen].
func (p *Player) LessonText() (heading, text string, ok bool) {
	if p.run == nil {
		return "", "", false
	}
	return p.lesson.Title, p.run.Text(p.app.Lang).Lesson, true
}

// Legend implements [page.LegendScreen].
func (p *Player) Legend() ([]looks.Meaning, *txt.Text) {
	return runview.Legend(p.app.Theme), txt.HelpCounters
}

// CountHelp implements [screen.Counter].
func (p *Player) CountHelp() *txt.Text { return txt.HelpCount }

func (p *Player) line() *timeline.Timeline { return p.run.Line }
