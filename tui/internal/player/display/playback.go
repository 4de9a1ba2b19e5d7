package display

import (
	"math"
	"strconv"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// speeds are the playback factors; normalSpeed indexes the initial one.
var speeds = []float64{0.25, 0.5, 1, 2, 4, 8, 16}

const normalSpeed = 2

// Playback is one stretch of playing, from its start to its pause. It is also the message that asks
// for the next step, so that a message from before a pause can be ignored.
type Playback struct {
	_ byte // pointers to empty structs need not differ
}

// Playback returns the current playback, or nil while paused.
func (d *State) Playback() *Playback { return d.playback }

// Play starts a playback.
func (d *State) Play() {
	d.playback = &Playback{}
	d.AwaitStep()
}

// Pause ends the playback, if any.
func (d *State) Pause() { d.playback = nil }

// AwaitStep sends the playback as a message once the cursor's step has been shown long enough.
func (d *State) AwaitStep() {
	msg := d.playback
	wait := StepTime(d.cursor.Timeline().GapBefore(d.cursor.Step()+1), speeds[d.speed])
	d.app.Start(tea.Tick(wait, func(time.Time) tea.Msg { return msg }))
}

// StepTime returns how long to show a step that is gap virtual nanoseconds before the next.
// It grows logarithmically, so long waits are noticeable but short.
func StepTime(gap int64, speed float64) time.Duration {
	ms := 400 + 250*math.Log10(1+float64(gap)/1e6)
	return time.Duration(ms / speed * float64(time.Millisecond))
}

// ChangeSpeed doubles (by = 1) or halves (by = -1) the playback's speed, between 0.25× and 16×.
func (d *State) ChangeSpeed(by int) {
	d.speed = max(0, min(d.speed+by, len(speeds)-1))
	d.app.Notice = txt.Speed.Format(d.app.Lang, d.speedText())
}

// speedText formats the playback factor, such as 0.5×.
func (d *State) speedText() string {
	sign := "×"
	if d.app.Theme.ASCII {
		sign = "x"
	}
	return strconv.FormatFloat(speeds[d.speed], 'g', -1, 64) + sign
}
