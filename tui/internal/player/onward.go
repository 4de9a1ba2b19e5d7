package player

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
)

// What enter does next.
var (
	textGoOn        = i18n.New("go on", "继续")
	textShowMe      = i18n.New("just show me", "直接看")
	textAnswer      = i18n.New("answer", "回答")
	textNext        = i18n.New("next: %s", "接下来：%s")
	textNextVariant = i18n.New("next variant", "下一个变体")
	textToPoints    = i18n.New("what to remember", "本课要点")
	textToSummary   = i18n.New("summary", "小结")
	textToStory     = i18n.New("back to the story", "回到讲解")
	textFirstHalt   = i18n.New("this is the beginning", "已经是开头了")
)

// noOpening is the opening of a variant that the user has not reached along the route.
const noOpening = -1

// move is what enter does next, with its label in several forms.
type move struct {
	labels []string
	do     func()
}

func (p *Player) newMove(label i18n.Text, do func()) move { return move{[]string{p.tr(label)}, do} }

// goOn shows the rest of the card, or else makes the next move.
func (p *Player) goOn() {
	switch {
	case p.busy(slotRun): // a second press must not skip the opening of the run that is loading
	case p.run == nil:
		p.back()
	default:
		if f := p.frame(); f.ReadsOn() {
			p.settings.Scroll = f.Page.Above + f.Page.Rows()
		} else {
			p.nextMove().do()
		}
	}
}

// nextMove returns the move along the route. There always is one.
func (p *Player) nextMove() move {
	switch q := p.question(); {
	case p.showsPane():
		return p.newMove(textToStory, p.closePane)
	case p.atEnd():
		return p.moveAfterEnd()
	case p.run.trial == nil && p.origin.fromEnding: // the user has walked the variant already
		return p.newMove(textToPoints, p.toEnd)
	case q != nil && p.quiz.pointer > 0:
		return p.newMove(textAnswer, func() { p.answer(p.quiz.pointer - 1) })
	case q != nil:
		return p.newMove(textShowMe, func() { p.answer(runscreen.Skipped) })
	}
	if h, ok := p.haltAfter(p.halts()); ok {
		return p.newMove(textGoOn, func() { p.rest(h) })
	}
	if m, ok := p.moveToNextVariant(); ok {
		return m
	}
	if p.run.trial != nil || p.standsAlone() {
		return p.newMove(textToSummary, p.toEnd)
	}
	return p.newMove(textToPoints, p.toEnd)
}

func (p *Player) moveToNextVariant() (m move, ok bool) {
	next := p.nextVariant()
	if next == "" {
		return m, false
	}
	m = p.newMove(textNextVariant, func() {
		p.finish()
		p.enter(next, func() { p.rest(p.halts()[0]) })
	})
	if !p.presenting {
		m.labels = slices.Insert(m.labels, 0, p.tr(textNext, catalog.LabelIn(p.lesson, next)))
	}
	return m, true
}

// route returns the lesson's route, without the variants that the user has seen fail.
func (p *Player) route() []string {
	return slices.DeleteFunc(slices.Clone(route.Of(p.lesson)), func(name string) bool { return p.unloadable[name] })
}

// nextVariant returns the variant that the route leads to after the shown one, or "" if the
// ending comes next. Before that, it leads to any variant that the user has left out.
func (p *Player) nextVariant() string {
	all := p.route()
	i := slices.Index(all, p.variant)
	switch {
	case p.run.trial != nil:
		return ""
	case i >= 0 && i+1 < len(all):
		return all[i+1]
	case p.presenting || p.app.Progress.Lesson(p.lesson.ID).Done:
		return ""
	}
	return slicex.Find(all, func(name string) bool { return name != p.variant && !p.app.Progress.Seen(p.lesson.ID, name) })
}

// enter shows a variant of the route as the successor of the one before it, and then calls then.
func (p *Player) enter(variant string, then func()) {
	p.switchTo(variant, func() {
		all := route.Of(p.lesson)
		if i := slices.Index(all, variant); i > 0 {
			if before := p.known(all[i-1]); before != nil {
				p.opening = route.Opening(p.run.onRoute(), before.onRoute())
			}
		}
		p.settings.Code = runscreen.NoCode
		then()
	})
}

// goBack undoes [Player.goOn], also into the previous variant.
func (p *Player) goBack() {
	all := p.route()
	switch h, ok := p.haltBefore(p.halts()); {
	case p.busy(slotRun):
	case p.settings.Scroll > 0:
		p.settings.Scroll = max(p.settings.Scroll-p.frame().Room(), 0)
	case ok:
		p.rest(h)
	case slices.Index(all, p.variant) > 0:
		p.enter(all[slices.Index(all, p.variant)-1], func() { p.rest(p.lastHalt()) })
	default:
		p.notify(textFirstHalt)
	}
}
