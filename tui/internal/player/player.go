package player

import (
	"context"
	"sync"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/launcher"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/player/cursor"
	"github.com/lockstep-sim/lockstep/tui/internal/player/display"
	"github.com/lockstep-sim/lockstep/tui/internal/player/duel"
	"github.com/lockstep-sim/lockstep/tui/internal/player/experiment"
	"github.com/lockstep-sim/lockstep/tui/internal/player/learner"
	"github.com/lockstep-sim/lockstep/tui/internal/player/move"
	"github.com/lockstep-sim/lockstep/tui/internal/player/runs"
	"github.com/lockstep-sim/lockstep/tui/internal/player/variants"
	"github.com/lockstep-sim/lockstep/tui/internal/player/walk"
	"github.com/lockstep-sim/lockstep/tui/internal/progress"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// Player is the screen of one lesson. Its state is in its parts.
type Player struct {
	app         *screen.App
	keys        []screen.Key // without those of dialogs and modes
	hasExercise func() bool  // asks the library once, because the footer needs the answer in every frame

	jobs        *runs.Jobs
	variants    *variants.Set
	duel        *duel.State
	cursor      *cursor.Cursor
	learner     *learner.Record
	display     *display.State
	mover       *move.Mover
	walker      *walk.Walker
	experiments *experiment.Dialogs
}

// shared holds what outlasts a player.
type shared struct {
	jobs        *runs.Jobs
	loader      *runs.Loader
	skips       learner.Skips
	presentNext bool

	excerpts *runs.Loader    // replaces loader while the user watches the timelines
	unstored *progress.Store // replaces the user's progress then
}

// Opener returns a function for [screen.App.Open]. Its players share their loaded runs.
func Opener(app *screen.App) func(catalog.Link) {
	jobs := runs.NewJobs(app)
	s := &shared{
		jobs: jobs, loader: runs.NewLoader(jobs, app.Library),
		excerpts: runs.NewLoader(jobs, variants.Excerpts(app.Library)), unstored: progress.New(),
	}
	s.unstored.SetQuestions(false)
	return func(link catalog.Link) { app.Push(newPlayer(app, s, link)) }
}

func newPlayer(app *screen.App, s *shared, link catalog.Link) *Player {
	p := &Player{app: app, jobs: s.jobs}
	reloaded := func() { p.experiments.ForgetSearches() }
	presenting := func() bool { return p.cursor.Presenting() }
	presentNext := func() { s.presentNext = true }

	loader, store := s.loader, app.Progress
	if link.Watch {
		loader, store = s.excerpts, s.unstored
	}
	p.variants = variants.New(app, loader, store, link)
	p.duel = duel.New(p.variants, presenting)
	p.cursor = cursor.New(app, loader, p.variants, p.duel)
	p.learner = learner.New(app, p.variants, p.cursor, &s.skips)
	p.display = display.New(app, s.jobs, p.variants, p.duel, p.cursor, p.learner)
	p.mover = move.New(app, s.jobs, loader, p.variants, p.duel, p.cursor, p.learner, p.display, reloaded)
	p.walker = walk.New(app, s.jobs, p.variants, p.duel, p.cursor, p.learner, p.display, p.mover, presentNext)
	p.experiments = experiment.New(app, s.jobs, p.variants, p.cursor, p.learner, p.display, p.mover, p.walker)

	if s.presentNext {
		s.presentNext = false
		p.cursor.Present()
	}
	p.hasExercise = sync.OnceValue(func() bool { return launcher.HasExercise(app, p.LessonID()) })
	p.keys = p.declareKeys()
	return p
}

// LessonID returns the id of the player's lesson.
func (p *Player) LessonID() string { return p.variants.LessonID() }

// Load shows the first run synchronously, for use without a terminal. It returns the library's error.
func (p *Player) Load(ctx context.Context) error { return p.mover.Load(ctx) }

// LoadRoute loads the rest of the route synchronously.
func (p *Player) LoadRoute(ctx context.Context) { p.mover.LoadRoute(ctx) }

// MoveTo goes to a step of the loaded run; see [move.Mover.ToStep].
func (p *Player) MoveTo(step int) { p.mover.ToStep(step) }

// View returns what the player shows, or nil while no run is loaded.
func (p *Player) View() *runscreen.View { return p.walker.View() }

// Draw implements [screen.Screen].
func (p *Player) Draw(area cells.Area) {
	switch {
	case p.cursor.Run() == nil:
		area.Put(2, 0, p.app.Theme.Fit(p.variants.Lesson().Title, area.Width()-4), looks.Title)
		area.Sub(2, 2, area.Width()-4, area.Height()-3).PutLines(0, 0, p.app.Waiting(p.cursor.Err()))
	case !p.cursor.Blanked():
		p.walker.Frame().Draw(area)
	}
}

// Activate implements [screen.Worker].
func (p *Player) Activate() { p.mover.Activate() }

// Receive implements [screen.Worker].
func (p *Player) Receive(msg tea.Msg) {
	switch msg := msg.(type) {
	case runs.JobMsg:
		p.jobs.Receive(msg)
	case *display.Playback:
		p.walker.PlayStep(msg)
	case display.FrameMsg:
		p.display.NextFrame(msg)
	}
}

// Status implements [screen.Worker].
func (p *Player) Status() string { return p.jobs.Status() }

// Settle implements [screen.Animator].
func (p *Player) Settle() { p.display.Settle() }

// Refit implements [screen.Refitter]. It also keeps a board's picture up to date.
// A digit that comes too early must not become a count.
func (p *Player) Refit() {
	if p.variants.AwaitsRoute() {
		p.app.Count = 0
	}
	p.mover.FollowGame()
}

// Translate implements [screen.Translator].
func (p *Player) Translate() {
	p.variants.Reread(p.variants.LessonID())
	p.cursor.TranslateName()
	p.display.FindAgain()
}
