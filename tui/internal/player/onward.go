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
	textToMove      = i18n.New("your move", "你来出招")
	textNextVariant = i18n.New("next variant", "下一个变体")
	textToPoints    = i18n.New("what to remember", "本课要点")
	textToSummary   = i18n.New("summary", "小结")
	textToStory     = i18n.New("back to the story", "回到讲解")
	textFirstHalt   = i18n.New("this is the beginning", "已经是开头了")
)

// noOpening is the opening of a variant that the user has not reached along the route.
const noOpening = -1

// onward is what enter does next, with its label in several forms.
type onward struct {
	labels []string
	do     func()
}

func (p *Player) onwardTo(label i18n.Text, do func()) onward {
	return onward{[]string{p.tr(label)}, do}
}

// goOn shows the rest of the card, or else goes on along the route.
func (p *Player) goOn() {
	switch {
	case p.busy(slotRun): // a second press must not skip the opening of the run that is loading
	case p.run == nil:
		p.back()
	default:
		if f := p.frame(); f.ReadsOn() {
			p.settings.Scroll = f.Page.Above + f.Page.Rows()
		} else {
			p.learn()
			p.onward().do()
		}
	}
}

// onward returns the next step along the route. There always is one.
func (p *Player) onward() onward {
	switch q := p.question(); {
	case p.turn != nil:
		return p.onwardInMove()
	case p.showsPane():
		return p.onwardTo(textToStory, p.closePane)
	case p.atEnd():
		return p.onwardFromEnd()
	case q != nil && p.quiz.pointer > 0:
		return p.onwardTo(textAnswer, func() { p.answer(p.quiz.pointer - 1) })
	case q != nil:
		return p.onwardTo(textShowMe, func() { p.answer(runscreen.Skipped) })
	}
	if h := p.haltAfter(p.halts()); h != nil {
		return p.onwardTo(textGoOn, func() { p.rest(*h) })
	}
	if m, ok := p.onwardToNextLeg(); ok {
		return m
	}
	if p.run.trial != nil || p.standsAlone() {
		return p.onwardTo(textToSummary, p.toEnd)
	}
	return p.onwardTo(textToPoints, p.toEnd)
}

// onwardToNextLeg returns the way to the move or the variant that follows the shown variant. A
// lesson's ending comes after its last move.
func (p *Player) onwardToNextLeg() (o onward, ok bool) {
	leg, ok := p.legBeside(1)
	if next := p.nextVariant(); !ok || next == "" && p.atEnd() {
		if next == "" {
			return o, false
		}
		leg = route.Leg{Variant: next}
	}
	do := func() {
		p.finish()
		p.enterLeg(leg)
	}
	if leg.Move != nil {
		return p.onwardTo(textToMove, do), true
	}
	if o = p.onwardTo(textNextVariant, do); !p.presenting {
		o.labels = slices.Insert(o.labels, 0, p.tr(textNext, catalog.LabelIn(p.lesson, leg.Variant)))
	}
	return o, true
}

// legs returns the lesson's legs, without those that the user has seen fail.
func (p *Player) legs() []route.Leg {
	all := route.Legs(p.lesson, p.moves)
	return slices.DeleteFunc(all, func(l route.Leg) bool { return p.unloadable[l.Name()] })
}

// legBeside returns the leg after (by = 1) or before (by = -1) the shown one, or that one itself
// (by = 0). A run that is off the route has none.
func (p *Player) legBeside(by int) (leg route.Leg, ok bool) {
	all, name := p.legs(), p.variant
	if p.turn != nil {
		name = p.turn.Name
	}
	i := slices.IndexFunc(all, func(l route.Leg) bool { return l.Name() == name })
	if i < 0 || i+by < 0 || i+by >= len(all) {
		return leg, false
	}
	return all[i+by], true
}

// enterLeg shows a move, or the first halt of a variant.
func (p *Player) enterLeg(leg route.Leg) {
	if leg.Move != nil {
		p.openMove(leg.Move.Name)
		return
	}
	p.enter(leg.Variant, func() { p.rest(p.halts()[0]) })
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
				p.opening = route.Opening(p.run.OnRoute(), before.OnRoute())
			}
		}
		p.settings.Code = runscreen.NoCode
		then()
	})
}

// goBack undoes [Player.goOn], also into the previous leg.
func (p *Player) goBack() {
	after, _ := p.legBeside(1)
	before, hasBefore := p.legBeside(-1)
	switch h, ok := p.haltBefore(p.halts()); {
	case p.busy(slotRun):
	case p.settings.Scroll > 0:
		p.settings.Scroll = max(p.settings.Scroll-p.frame().Room(), 0)
	case p.turn != nil && p.turn.Struck:
		p.selectOption(p.turn.Chosen)
	case p.turn == nil && p.atEnd() && p.nextVariant() == "" && after.Move != nil:
		p.openMove(after.Move.Name)
	case p.turn == nil && ok:
		p.rest(h)
	case before.Move != nil:
		p.openMove(before.Move.Name)
	case hasBefore:
		p.enter(before.Variant, func() { p.rest(p.lastHalt()) })
	default:
		p.notify(textFirstHalt)
	}
}
