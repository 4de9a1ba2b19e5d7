package player

import (
	"math"
	"strconv"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// speeds are the playback factors; normalSpeed indexes the initial one.
var speeds = []float64{0.25, 0.5, 1, 2, 4, 8, 16}

const normalSpeed = 2

// playback moves the cursor by itself.
type playback struct {
	on    bool
	run   int // counts its starts
	speed int // an index into speeds
}

// tickMsg asks a player for its next step. run identifies the playback, so ticks from
// before a pause are ignored.
type tickMsg struct {
	player *Player
	run    int
}

// pause returns how long to show a step that is gap virtual nanoseconds before the next.
// It grows logarithmically, so long waits are noticeable but short.
func pause(gap int64, speed float64) time.Duration {
	ms := 400 + 250*math.Log10(1+float64(gap)/1e6)
	return time.Duration(ms / speed * float64(time.Millisecond))
}

// speedText formats the playback factor, such as 0.5×.
func (p *Player) speedText() string {
	sign := "×"
	if p.app.Theme.ASCII {
		sign = "x"
	}
	return strconv.FormatFloat(speeds[p.playback.speed], 'g', -1, 64) + sign
}

// tick schedules the next step of the playback.
func (p *Player) tick() {
	msg := tickMsg{p, p.playback.run}
	wait := pause(p.timeline().GapBefore(p.step+1), speeds[p.playback.speed])
	p.app.Start(tea.Tick(wait, func(time.Time) tea.Msg { return msg }))
}

// togglePlay starts or pauses playback. From the summary it starts over.
func (p *Player) togglePlay() {
	if p.playback.on {
		p.playback.on = false
		return
	}
	if p.atEnd() {
		p.MoveTo(0)
	}
	p.playback.on = true
	p.playback.run++
	p.tick()
}

// ticked advances the playback by one step. It stops at a question.
func (p *Player) ticked(msg tickMsg) {
	if !p.playback.on || msg != (tickMsg{p, p.playback.run}) || p.run == nil {
		return
	}
	p.stepBy(1)
	if p.atEnd() || p.question() != nil || p.duelRun() != nil && p.step == p.timeline().Len() {
		p.playback.on = false
		return
	}
	p.tick()
}

func (p *Player) changeSpeed(by int) {
	p.playback.speed = max(0, min(p.playback.speed+by, len(speeds)-1))
	p.app.Notice = txt.Speed.Format(p.app.Lang, p.speedText())
}
