package player

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// halts returns the positions of the shown run at which enter rests.
func (p *Player) halts() []route.Halt {
	var questions []catalog.Prediction
	if p.asks() {
		questions = p.predictions()
	}
	halts := route.Halts(p.run.OnRoute(), questions, max(p.opening, 0))
	if leg, _ := p.legBeside(0); leg.Introduced && p.opening != noOpening && len(halts) > 1 {
		halts = halts[1:]
	}
	return p.withSigns(halts)
}

func (p *Player) lastHalt() route.Halt {
	all := p.halts()
	return all[len(all)-1]
}

// restsAt reports whether a step has a card of its own, which comes before a question.
func (p *Player) restsAt(step int) bool { return slices.Contains(p.halts(), route.Halt{Step: step}) }

// haltOrder orders a step and the question that is asked at it.
func haltOrder(step int, asking bool) int {
	if asking {
		return 2*step + 1
	}
	return 2 * step
}

func (p *Player) haltAfter(halts []route.Halt) *route.Halt {
	now := haltOrder(p.step, p.asking)
	return slicex.FindPointer(halts, func(h *route.Halt) bool { return haltOrder(h.Step, h.Asks != nil) > now })
}

func (p *Player) haltBefore(halts []route.Halt) (route.Halt, bool) {
	for _, h := range slices.Backward(halts) {
		if haltOrder(h.Step, h.Asks != nil) < haltOrder(p.step, p.asking) {
			return h, true
		}
	}
	return route.Halt{}, false
}

// rest puts the cursor on a halt.
func (p *Player) rest(h route.Halt) {
	p.MoveTo(h.Step)
	p.asking = h.Asks != nil
}

// toNextHalt moves on by halts, but passes the questions that have been answered. It stays in
// the run, except from its summary.
func (p *Player) toNextHalt() {
	p.learn()
	switch {
	case p.atEnd():
		p.onwardFromEnd().do()
		return
	case p.question() != nil:
		p.recordAnswer(runscreen.Skipped)
	}
	for i := range p.times() {
		open := slices.DeleteFunc(p.halts(), func(h route.Halt) bool { return h.Asks != nil && !p.pending(h.Asks.Event) })
		h := p.haltAfter(open)
		if h == nil {
			if i == 0 {
				p.toEnd()
			}
			return
		}
		p.rest(*h)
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
