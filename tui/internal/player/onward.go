package player

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// What enter does where it takes no edge of the route.
var (
	textGoOn      = i18n.New("go on", "继续")
	textShowMe    = i18n.New("just show me", "直接看")
	textAnswer    = i18n.New("answer", "回答")
	textToStory   = i18n.New("back to the story", "回到讲解")
	textFirstHalt = i18n.New("this is the beginning", "已经是开头了")
)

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

// onward returns what enter does. There always is something.
func (p *Player) onward() onward {
	switch s, _ := p.here(); {
	case p.showsPane():
		return p.onwardTo(textToStory, p.closePane)
	case p.mode == summingUp:
		return p.onwardFromEnd()
	case p.question() != nil && p.quiz.pointer > 0:
		return p.onwardTo(textAnswer, func() { p.answer(p.quiz.pointer - 1) })
	case p.question() != nil:
		return p.along(s.Show, func() { p.answer(runscreen.Skipped) })
	case p.mode == onBoard:
		return p.onwardOnBoard()
	default:
		return p.along(s.Next, p.toNextScreen)
	}
}

// along labels an action as a way does. An audience is not told the name of the next variant.
func (p *Player) along(way route.Way, do func()) onward {
	switch e := p.edge(way); {
	case e.Short.IsZero():
		return onward{[]string{e.Label.In(p.app.Lang)}, do}
	case p.presenting():
		return p.onwardTo(e.Short, do)
	default:
		return onward{[]string{e.Label.In(p.app.Lang), p.tr(e.Short)}, do}
	}
}

func (p *Player) wayOn() route.Way {
	s, _ := p.here()
	if p.beforeFirstStop() {
		return route.Way{{To: s.ID, Label: textGoOn}}
	}
	return s.Next
}

func (p *Player) wayBack() route.Way {
	switch s, on := p.here(); {
	case p.atLessonEnding():
		return p.graph().Screen(route.Ending).Back
	case on || p.beforeFirstStop():
		return s.Back
	default:
		return route.Way{{To: s.ID}}
	}
}

func (p *Player) toNextScreen() {
	if s, _ := p.here(); s.Last { // a link may have opened it
		p.finish()
	}
	p.afterRound(p.target(p.wayOn()), p.travelling(func() { p.follow(p.wayOn) }))
}

// goBack undoes [Player.goOn].
func (p *Player) goBack() {
	switch {
	case p.busy(slotRun):
	case p.settings.Scroll > 0:
		p.settings.Scroll = max(p.settings.Scroll-p.frame().Room(), 0)
	case len(p.wayBack()) == 0:
		p.notify(textFirstHalt)
	default:
		p.follow(p.wayBack)
	}
}

// toNextHalt goes on like enter, but passes the questions that have been answered. It stays in
// the run, except from its summary.
func (p *Player) toNextHalt() {
	p.learn()
	switch {
	case p.atEnd():
		p.onwardFromEnd().do()
		return
	case p.pastLastStop():
		p.toEnd()
		return
	case p.question() != nil:
		p.recordAnswer(runscreen.Skipped)
	}
	for n := p.times(); n > 0 && p.mode != onBoard && !p.pastLastStop(); {
		if p.toNextScreen(); p.mode != guessing || p.pending(p.step+1) {
			n--
		}
	}
}

// toPreviousStop moves back by stops. Before the first one it stays put and shows a notice.
func (p *Player) toPreviousStop() {
	step := p.step
	for i := 0; i < p.times() && p.timeline().NextStop(step, -1) >= 0; i++ {
		step = p.timeline().NextStop(step, -1)
	}
	if step == p.step {
		p.notify(txt.FirstMark)
		return
	}
	p.MoveTo(step)
}
