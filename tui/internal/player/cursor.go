package player

import (
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
)

// cursor is the user's position in the shown run, and the ways back to other variants.
type cursor struct {
	step     int // see [Player.MoveTo]
	mode     mode
	follows  bool           // the route has led here from the variant before; see [route.Screen]
	left     map[string]int // the step at which each variant was left; moving clears it
	origin   bookmark
	underWay bool // the user has been past the beginning during this visit
}

// bookmark is the last step in an unchanged variant, to which the user returns after a what-if.
type bookmark struct {
	variant string
	step    int
}

// MoveTo puts the cursor on a step of the loaded run. Step 0 shows the opening, and any
// step after the last shows the summary.
func (p *Player) MoveTo(step int) {
	p.dismiss()
	p.left = nil
	p.setCursor(step)
	if p.pastLastStop() {
		p.finish()
	}
	p.widenSearch()
}

// setCursor sets the cursor. A pending question opens at once, unless the step has its own card.
func (p *Player) setCursor(step int) {
	p.step, p.travel = max(0, min(step, p.timeline().Len()+1)), nil
	p.settings.Scroll, p.settings.CodeScroll, p.quiz.pointer = 0, 0, 0
	p.mode = reading
	if r := p.duelRun(); r != nil {
		p.moveInDuelRun(r)
		return
	}
	p.setAsking(p.pending(p.step+1) && !p.restsAt(p.step))
	if p.step > p.timeline().Len() {
		p.mode = summingUp
		p.closePane()
		p.settings.Code = runscreen.NoCode
	}
	p.remember()
}

// shownStep returns the cursor's step, which is the last one at the summary.
func (p *Player) shownStep() int { return min(p.step, p.timeline().Len()) }

// now returns the time at the cursor.
func (p *Player) now() string { return i18n.Duration(time.Duration(p.timeline().At(p.shownStep()))) }

// stepBy moves by n steps. A single step opens or skips a question on its way.
func (p *Player) stepBy(n int) {
	switch open := p.question() != nil; {
	case p.mode == onBoard:
		p.shiftOnBoard(n)
	case n == 1 && open:
		p.recordAnswer(runscreen.Skipped)
		p.advance(1)
	case n == 1 && p.pending(p.step+1) && !p.showsPane():
		p.setAsking(true)
	case n == -1 && open && p.restsAt(p.step):
		p.setAsking(false)
	default:
		p.advance(n)
	}
}

// advance moves by n steps. It stops at the last step first; the next call moves to the
// summary.
func (p *Player) advance(n int) {
	step, last := p.step+n, p.timeline().Len()
	if p.step < last {
		step = min(step, last)
	}
	p.MoveTo(step)
}

func (p *Player) moveToCountOrEnd() {
	if p.app.Count == 0 {
		p.advance(p.timeline().Len() + 1)
		return
	}
	p.MoveTo(min(p.app.Count, p.timeline().Len()))
}
