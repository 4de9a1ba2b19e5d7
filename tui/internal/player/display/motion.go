package display

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
)

var (
	textMotionOn  = i18n.New("Time moves from stop to stop, in all lessons.", "已开启动画，对所有课生效。")
	textMotionOff = i18n.New("Motion is off, in all lessons. Press O to turn it on again.", "已关闭动画，对所有课生效。按 O 重新开启。")
)

const (
	travelTime = 500 * time.Millisecond
	frameTime  = 25 * time.Millisecond
)

// travel is the picture's way to the cursor, which is at the next stop already. So it delays no key.
type travel struct {
	runscreen.Travel
	began time.Time // zero until the first frame
}

// FrameMsg asks for the next frame of a travel.
type FrameMsg struct {
	travel *travel
	now    time.Time
}

// Travelling wraps a move along the route, so that the picture follows it in time. A duel's run is entered
// from its start.
func (d *State) Travelling(move func()) func() {
	return func() {
		before, from, wasOnStaticScreen := d.cursor.Run(), d.cursor.Step(), d.cursor.OnStaticScreen()
		move()
		if wasOnStaticScreen || d.cursor.Run() != before {
			from = 0
			if d.cursor.DuelRun() == nil {
				return
			}
		}
		moves := d.app.Tick != nil && !d.app.Progress.Settings().Still && !d.cursor.OnStaticScreen() && !d.cursor.AtEnd()
		to, tl := d.cursor.Step(), d.cursor.Timeline()
		if moves && from < to && tl.At(from) < tl.At(to) && d.RunView().ShowsFigure() {
			d.travel = &travel{Travel: runscreen.Travel{From: from}}
			d.awaitFrame()
		}
	}
}

func (d *State) awaitFrame() {
	t := d.travel
	d.app.Start(d.app.Tick(frameTime, func(now time.Time) tea.Msg { return FrameMsg{t, now} }))
}

// NextFrame moves the picture on. A slow terminal gets fewer frames, and arrives as early.
func (d *State) NextFrame(msg FrameMsg) {
	t := d.travel
	if t != msg.travel {
		return
	}
	if t.began.IsZero() {
		t.began = msg.now.Add(-frameTime)
	}
	t.Share = float64(msg.now.Sub(t.began)) / float64(travelTime)
	if t.Share >= 1 {
		d.Settle()
		return
	}
	d.awaitFrame()
}

// Settle ends the picture's motion at once.
func (d *State) Settle() { d.travel = nil }

// ToggleMotion turns motion on or off, in all lessons.
func (d *State) ToggleMotion() {
	still := !d.app.Progress.Settings().Still
	d.app.Progress.SetStill(still)
	if still {
		d.app.Notify(textMotionOff)
	} else {
		d.app.Notify(textMotionOn)
	}
}
