package player

import (
	"fmt"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// display holds the user's choices about what the screen shows of a run.
type display struct {
	settings runscreen.Settings
	layouts  runscreen.Cache
	staging  staging
	beside   beside
}

// runView returns the run at the cursor, without a dialog and without what enter does.
func (p *Player) runView() *runscreen.View {
	v := &runscreen.View{
		Theme: p.app.Theme, Settings: p.settings, Lang: p.app.Lang,
		Width: p.app.Width, Height: p.app.Height, Cache: &p.layouts,
		Lesson: p.lesson, Shown: p.variantOf(p.variant, p.run), Step: p.shownStep(),
		Question: p.question(), Pointer: p.quiz.pointer, Choose: p.answer, Guesses: p.guesses(),
		Hits: p.search.Hits, Future: !p.hidesFuture() && !p.presenting(),
		Presenting: p.presenting(), Outdated: p.outdated(),
	}
	if path := p.app.Library.Path(); slices.Contains(path, p.lesson.ID) {
		v.Number = fmt.Sprintf("%d/%d", slices.Index(path, p.lesson.ID)+1, len(path))
	}
	if p.beside.run != nil {
		beside := p.variantOf(p.beside.variant, p.beside.run)
		v.Beside = &beside
	}
	if p.mode == onBoard {
		v.ShowBoard(p.board())
		switch v.Board.Screen.Kind {
		case route.KindDial:
			v.Choose = p.setDial
		case route.KindMend:
			v.Choose = p.choosePatch
		case route.KindRemember:
			v.End = p.end(true)
		}
		return v
	}
	if p.travel != nil {
		v.Travel = &p.travel.Travel
	}
	s, on := p.locate(p.step, false)
	v.Follows = on && s.Follows && s.Kind == route.KindOpening
	if r := p.duelRun(); r != nil {
		v.ShowDuelRun(r)
	} else if p.duelRunOf(p.run.setup.Variant) == nil {
		for _, name := range route.Of(p.lesson) {
			v.Route = append(v.Route, p.variantOf(name, p.known(name)))
		}
	}
	if p.playback.on {
		v.Playing = p.speedText()
	}
	if p.atEnd() {
		v.End = p.end(p.atLessonEnding())
	}
	return v
}

// variantOf returns a variant for drawing. Its run may be nil.
func (p *Player) variantOf(name string, run *loaded) runscreen.Variant {
	listed, ok := catalog.FindVariant(p.lesson, name)
	v := runscreen.Variant{Variant: listed, Hidden: !ok || p.hidesVerdict(name)}
	if p.duelRunOf(name) != nil {
		v.Label = p.labelOf(name)
	}
	v.Name = name
	if run != nil {
		v.Run, v.Own = run.Prepared, run.trial != nil
		if v.Own {
			v.Origin = catalog.Variant{Name: run.setup.Variant, Label: p.labelOf(run.setup.Variant)}
		}
	}
	return v
}

// View returns what the player shows, or nil while no run is loaded.
func (p *Player) View() *runscreen.View {
	if p.run == nil {
		return nil
	}
	v := p.runView()
	v.Enter, v.Teaches = p.onward().labels, p.taughtSign(v)
	if d := p.dialog; d != nil {
		v.Dialog, v.Scroll, v.Enlarged = d.card(), d.scroll, false
		if k := screen.FindKey(d.keys, "enter"); k != nil {
			v.Enter = []string{p.tr(k.Help)}
		}
		if d.asks { // the outcome must not show
			v.Future = false
		}
	}
	if p.busy(slotRun) {
		v.Enter = []string{p.tr(textLoading)}
	}
	return v
}

func (p *Player) frame() *runscreen.Frame { return p.View().Frame() }

// Draw implements [screen.Screen].
func (p *Player) Draw(area cells.Area) {
	switch {
	case p.run == nil:
		area.Put(2, 0, p.app.Theme.Fit(p.lesson.Title, area.Width()-4), looks.Title)
		area.Sub(2, 2, area.Width()-4, area.Height()-3).PutLines(0, 0, p.app.Waiting(p.err))
	case p.staging != blanked:
		p.frame().Draw(area)
	}
}
