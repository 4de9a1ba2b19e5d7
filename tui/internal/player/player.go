// Package player is the screen that walks a lesson's route, asks questions about
// its runs and changes them. It owns the cursor, the keys, the dialogs and the loading of runs;
// package runscreen does the drawing.
package player

import (
	"cmp"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/tui/internal/figure"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/progress"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/traceview"
)

// Player is the user's position in one lesson.
type Player struct {
	app    *screen.App
	loader *Loader
	keys   []screen.Key // without those of dialogs and modes

	lesson  catalog.Lesson
	link    *catalog.Link // where to start; nil once the first run has arrived
	variant string        // the variant shown
	want    string        // the variant requested; differs from variant while it loads
	run     *loaded       // nil until loaded
	err     error         // why loading failed

	rerunError error // why the saved file has not replaced the run

	ahead      *pendingRun     // see [Player.loadAhead]
	unloadable map[string]bool // the variants that failed to load; true once the user has been told
	exercise   *bool           // cache of hasExercise

	step          int             // the cursor; see [Player.MoveTo]
	asking        bool            // the question about the next step is open
	opening       int             // the step at which the route entered the variant, or noOpening
	left          map[string]int  // the step at which each variant was left; moving clears it
	lastUnchanged progress.Resume // the last position in an unchanged variant, to return to after a what-if
	dared         progress.Resume // see [Player.backFromDare]
	settings      runscreen.Settings
	layouts       runscreen.Cache
	search        screen.TextSearch
	naming        screen.Prompt // the new name of an own variant

	playing bool
	playRun int // counts the starts of playback
	speed   int // index into speeds

	dialog        *dialog // nil if none is open
	quiz          quiz
	edits         edits
	breakSearches map[runID]*breakSearch

	comparing         bool
	beside            beside
	presenting, blank bool
}

// New returns a player that opens a link when it is pushed. A link to just a lesson opens its route.
func New(app *screen.App, loader *Loader, link catalog.Link) *Player {
	l := app.Entry(link.Lesson)
	if link.Variant == "" && len(l.Variants) > 0 {
		link.Variant = l.Variants[0].Name
		if link.At == "" && link.Step == 0 && link.IsZero() { // a moment or a change is about the first variant
			link.Variant = route.Of(l)[0]
		}
	}
	p := &Player{
		app: app, loader: loader, lesson: l, link: &link, variant: link.Variant, want: link.Variant, speed: normalSpeed,
		opening: noOpening, settings: runscreen.Settings{Messages: l.Messages}, presenting: loader.presenting,
		quiz:          quiz{answers: map[questionID]int{}},
		edits:         edits{parents: map[runID]catalog.Setup{}},
		breakSearches: map[runID]*breakSearch{},
		unloadable:    map[string]bool{},
	}
	loader.presenting = false
	p.keys = p.declareKeys()
	return p
}

// Translate implements [screen.Translator].
func (p *Player) Translate() {
	p.lesson = p.app.Entry(p.lesson.ID)
	p.translateName()
	p.findAgain()
}

// LessonText implements [page.LessonScreen].
func (p *Player) LessonText() (heading, text string, ok bool) {
	if p.run == nil {
		return "", "", false
	}
	return p.lesson.Title, p.run.Text(p.app.Lang).Lesson, true
}

var helpVerdict = i18n.New(
	"With questions on, a variant gets its sign once you have seen it to the end.",
	"开启提问时，看完一个变体后才会显示它的对错标记。")

// Legend implements [page.LegendScreen].
func (p *Player) Legend() ([]looks.Meaning, i18n.Text) {
	if p.run != nil && p.runView().ShowsMessages() {
		return traceview.Legend(p.app.Theme), helpVerdict
	}
	return figure.Legend(p.app.Theme), helpVerdict
}

var helpCount = i18n.New(
	"5l goes five steps on, 12G to step 12, 5v to the fifth variant. While a question is open, 1 to 4 answer it.",
	"5l 前进五步，12G 跳到第 12 步，5v 切到第五个变体。提问时，1 到 4 用来回答。")

// CountHelp implements [screen.Counter].
func (p *Player) CountHelp() i18n.Text { return helpCount }

func (p *Player) timeline() *timeline.Timeline { return p.run.Timeline }

// tr returns an interface text in the user's language.
func (p *Player) tr(t i18n.Text, args ...any) string { return t.Format(p.app.Lang, args...) }

// words returns a text of the library in the user's language, or else in English.
func (p *Player) words(w catalog.Translations) string { return cmp.Or(w[p.app.Lang], w[i18n.English]) }

func (p *Player) notify(t i18n.Text, args ...any) { p.app.Notice = p.tr(t, args...) }

// hasExercise asks the library once, because the footer needs the answer in every frame.
func (p *Player) hasExercise() bool {
	if p.exercise == nil {
		has := p.app.HasExercise(p.lesson.ID)
		p.exercise = &has
	}
	return *p.exercise
}
