// Package player is the screen that walks a lesson's route, asks questions about
// its runs and changes them. It owns the cursor, the keys, the dialogs and the loading of runs;
// package runscreen does the drawing.
package player

import (
	"cmp"
	"sync"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/tui/internal/door"
	"github.com/lockstep-sim/lockstep/tui/internal/figure"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/traceview"
)

// Player is the user's position in one lesson.
type Player struct {
	app         *screen.App
	loader      *Loader
	keys        []screen.Key // without those of dialogs and modes
	lesson      catalog.Lesson
	legs        []catalog.Leg // nil if the route only leads through variants
	hasExercise func() bool   // asks the library once, because the footer needs the answer in every frame

	selection // the run that is shown
	cursor    // the step that is shown
	display   // how it is shown

	built         builtGraph // see [Player.graph]
	duel          duel
	narrated      narrated
	travel        *travel // nil while the picture rests
	playback      playback
	search        screen.TextSearch
	dialog        *dialog // nil if none is open
	quiz          quiz
	teaching      teaching
	edits         edits
	naming        screen.Prompt // the new name of an own variant
	breakSearches map[runID]*breakSearch
}

// New returns a player that opens a link when it is pushed. A link to just a lesson opens its route.
// In place of a variant, a link can name a leg.
func New(app *screen.App, loader *Loader, link catalog.Link) *Player {
	l, legs := app.Entry(link.Lesson), app.Library.Legs(link.Lesson)
	leg := linkedLeg(legs, link.Variant)
	if _, listed := catalog.FindVariant(l, link.Variant); listed {
		leg = ""
	} else if leg != "" {
		link.Variant = ""
	}
	if len(l.Variants) > 0 {
		variant, bare := route.Start(l, link)
		if bare && leg == "" && legs != nil {
			leg = linkedLeg(legs, legs[0].Name)
		}
		link.Variant = variant
	}
	p := &Player{
		app: app, loader: loader, lesson: l, legs: legs, teaching: teaching{},
		duel: newDuel(app.Progress, l.ID),
		selection: selection{
			link: &link, linkedLeg: leg, variant: link.Variant, want: link.Variant, unloadable: map[string]bool{},
		},
		display:       display{settings: runscreen.Settings{Messages: l.Messages}, staging: loader.staging},
		playback:      playback{speed: normalSpeed},
		quiz:          quiz{answers: map[questionID]int{}, first: map[questionID]int{}},
		edits:         edits{parents: map[runID]catalog.Setup{}},
		breakSearches: map[runID]*breakSearch{},
	}
	p.hasExercise = sync.OnceValue(func() bool { return door.HasExercise(app, p.lesson.ID) })
	loader.staging = alone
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
	text = p.run.Text(p.app.Lang).Lesson
	if text != "" && p.inMaterial() && !route.HasVariants(p.legs) {
		text = textOtherTimes.In(p.app.Lang) + "\n\n" + text
	}
	return p.lesson.Title, text, true
}

var textOtherTimes = i18n.New(
	"This text follows the lesson's variants (`v`), whose times can differ from the dial's.",
	"下文另举了一组例子，数字和刚才的演示不完全一样；返回后按 `v` 可以看。")

var helpVerdict = i18n.New(
	"With questions on, a variant gets its sign once you have seen it to the end.",
	"开启提问时，看完一个方案后才会显示它的对错标记。")

// Legend implements [page.LegendScreen].
func (p *Player) Legend() ([]looks.Meaning, i18n.Text) {
	if p.run != nil && p.runView().ShowsMessages() {
		return traceview.Legend(p.app.Theme), helpVerdict
	}
	return figure.Legend(p.app.Theme), helpVerdict
}

var helpCount = i18n.New(
	"5l goes five steps on, 12G to step 12, 5v to the fifth variant. While a question is open, 1 to 4 answer it.",
	"5l 前进五步，12G 跳到第 12 步，5v 切到第五个方案。提问时，1 到 4 用来回答。")

// CountHelp implements [screen.Counter].
func (p *Player) CountHelp() i18n.Text { return helpCount }

func (p *Player) timeline() *timeline.Timeline { return p.run.Timeline }

// tr returns an interface text in the user's language.
func (p *Player) tr(t i18n.Text, args ...any) string { return t.Format(p.app.Lang, args...) }

// words returns a text of the library in the user's language, or else in English.
func (p *Player) words(w catalog.Translations) string { return cmp.Or(w[p.app.Lang], w[i18n.English]) }

func (p *Player) notify(t i18n.Text, args ...any) { p.app.Notice = p.tr(t, args...) }
