package player

import (
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/runview"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// MoveTo puts the cursor on a step of the loaded run. Step 0 shows the question, and any
// step after the last shows the summary.
func (p *Player) MoveTo(step int) {
	p.dismiss()
	p.left = nil
	p.place(step, p.part())
	p.widenSearch()
	p.revealAnswer()
}

// place sets the cursor, which was in the given part before.
func (p *Player) place(step int, before part) {
	p.step = max(0, min(step, p.timeline().Len()+1))
	p.settings.Scroll, p.quiz.pointer = 0, 0
	p.adjustFocus(before)
	p.remember()
}

// shownStep returns the cursor's step, which is the last one at the summary.
func (p *Player) shownStep() int { return min(p.step, p.timeline().Len()) }

// now returns the time at the cursor.
func (p *Player) now() string { return i18n.Duration(time.Duration(p.timeline().At(p.shownStep()))) }

// forward moves to the next step or, while presenting, to the next stop.
func (p *Player) forward() {
	if p.presenting {
		p.moveToStop(p.times(), 1)
	} else {
		p.advance(p.times())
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

func (p *Player) toNextStop() { p.moveToStop(p.times(), 1) }

// moveToStop moves by up to n stops. After the last stop it goes to the summary; before
// the first it stays put and shows a notice.
func (p *Player) moveToStop(n, direction int) {
	step := p.step
	for range n {
		next := p.nextStop(step, direction)
		if next < 0 {
			break
		}
		step = next
	}
	switch {
	case step != p.step:
		p.MoveTo(step)
	case direction > 0:
		p.MoveTo(p.timeline().Len() + 1)
	default:
		p.app.Notice = txt.FirstMark.In(p.app.Lang)
	}
}

func (p *Player) atLastStep() bool { return p.step == p.timeline().Len() }

// atEnd reports whether the cursor is at the summary.
func (p *Player) atEnd() bool { return p.step > p.timeline().Len() }

// part is one of the three phases of a lesson.
type part int

const (
	partQuestion part = iota
	partSteps
	partSummary
)

func (p *Player) part() part {
	switch {
	case p.run == nil || p.step == 0:
		return partQuestion
	case p.atEnd():
		return partSummary
	default:
		return partSteps
	}
}

// adjustFocus adjusts the focus when the cursor enters another part. No pane may cover the
// summary, and the lanes regain the focus after the user has read the question or summary.
func (p *Player) adjustFocus(before part) {
	now := p.part()
	switch {
	case now == before:
	case now == partSummary && p.settings.Focus != runview.PaneNarration:
		p.showLanes()
	case now == partSteps && p.settings.Focus == runview.PaneNarration && !p.settings.Enlarged:
		p.focusOn(runview.PaneLanes)
	}
}
