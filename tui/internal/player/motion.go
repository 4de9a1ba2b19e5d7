package player

import (
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
)

const (
	travelTime = 500 * time.Millisecond
	frameTime  = 25 * time.Millisecond
)

var (
	textMotionOn  = i18n.New("Time moves from stop to stop, in all lessons.", "已开启动画，对所有课生效。")
	textMotionOff = i18n.New("Motion is off, in all lessons. Press A to turn it on again.", "已关闭动画，对所有课生效。按 A 重新开启。")
)

// travel is the picture's way to the cursor, which is at the next stop already. So it delays no key.
type travel struct {
	runscreen.Travel
	began time.Time // zero until the first frame
}

// frameMsg asks for the next frame of a travel.
type frameMsg struct {
	travel *travel
	now    time.Time
}

// travelling wraps a move along the route, so that the picture follows it in time. A duel's run is entered
// from its start.
func (p *Player) travelling(move func()) func() {
	return func() {
		before, from, wasOnBoard := p.run, p.step, p.mode == onBoard
		move()
		if wasOnBoard || p.run != before {
			from = 0
			if p.duelRun() == nil {
				return
			}
		}
		moves := p.app.Tick != nil && !p.app.Progress.Settings().Still && p.mode != onBoard && !p.atEnd()
		if moves && from < p.step && p.timeline().At(from) < p.timeline().At(p.step) && p.runView().ShowsFigure() {
			p.travel = &travel{Travel: runscreen.Travel{From: from}}
			p.awaitFrame()
		}
	}
}

func (p *Player) awaitFrame() {
	t := p.travel
	p.app.Start(p.app.Tick(frameTime, func(now time.Time) tea.Msg { return frameMsg{t, now} }))
}

// nextFrame moves the picture on. A slow terminal gets fewer frames, and arrives as early.
func (p *Player) nextFrame(msg frameMsg) {
	t := p.travel
	if t != msg.travel {
		return
	}
	if t.began.IsZero() {
		t.began = msg.now.Add(-frameTime)
	}
	t.Share = float64(msg.now.Sub(t.began)) / float64(travelTime)
	if t.Share >= 1 {
		p.Settle()
		return
	}
	p.awaitFrame()
}

// Settle implements [screen.Mover].
func (p *Player) Settle() { p.travel = nil }

func (p *Player) toggleMotion() {
	still := !p.app.Progress.Settings().Still
	p.app.Progress.SetStill(still)
	if still {
		p.notify(textMotionOff)
	} else {
		p.notify(textMotionOn)
	}
}
