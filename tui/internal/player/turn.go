package player

import (
	"context"
	"slices"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
)

// A move's run plays in filmFrames frames at most, whatever its length.
const (
	filmTime   = time.Second
	filmFrames = 25
)

var (
	textTryAgain  = i18n.New("try again", "再试一次")
	textToVerdict = i18n.New("to the result", "看结果")
	textMoveFails = i18n.New("Your move does not run: %s", "这一招无法运行：%s")
)

// turn is the user's position in a move. It lasts as long as the player, so going back finds the
// move as it was left.
type turn struct {
	runscreen.Move
	shown bool // "show me" has given the answer away
	film  int  // counts the films, so that the ticks of an earlier one are ignored
}

// filmMsg asks for the next frame of a move's run.
type filmMsg struct {
	turn *turn
	film int
}

// openMove shows a move once its runs are made. Until then the screen stays as it is. If they
// fail, the route passes over the move from then on.
func (p *Player) openMove(name string) { p.fetchMove(name, func() { p.showMove(name) }) }

func (p *Player) fetchMove(name string, then func()) {
	if p.turns[name] != nil {
		then()
		return
	}
	lib, id := p.loader.lib, p.lesson.ID
	p.start(slotRun, func(ctx context.Context) func() {
		t := &turn{}
		game, err := lib.(catalog.Mover).Play(ctx, id, name)
		if err == nil {
			t.Move = runscreen.PrepareMove(game, lib.Source)
		}
		return func() {
			if err != nil {
				p.unloadable[name] = true
				p.notify(textMoveFails, err.Error())
			} else {
				p.turns[name] = t
			}
			then()
			p.loadAhead()
		}
	})
}

func (p *Player) showMove(name string) {
	if t := p.turns[name]; t != nil {
		p.closeDialog()
		p.closePane()
		p.turn, p.asking, p.playback.on, p.settings.Scroll = t, false, false, 0
	}
}

// selectOption shows the run without the move, with an option selected.
func (p *Player) selectOption(option int) {
	t := p.turn
	t.Chosen, t.Struck, t.Playing = max(0, min(option, len(t.Options)-1)), false, false
	p.settings.Scroll = 0
}

// strike plays an option's run from its place on, and then shows the verdict.
func (p *Player) strike(option int) {
	t := p.turn
	p.selectOption(option)
	t.Struck, t.Tried[option] = true, true
	if t.Options[option].Wins && !t.shown && !p.presenting {
		p.app.Progress.SetBroke(p.lesson.ID)
	}
	if p.app.Tick == nil {
		p.stepInMove(t.LastStep())
		return
	}
	t.Step, t.Playing = t.FirstStep(), true
	t.film++
	p.nextFrame(t)
}

func (p *Player) showMe() {
	p.turn.shown = true
	p.strike(p.turn.Shown)
}

// filmStride returns the steps from one frame to the next, and the time between them.
func (t *turn) filmStride() (steps int, wait time.Duration) {
	all := max(t.LastStep()-t.FirstStep(), 1)
	steps = (all + filmFrames - 1) / filmFrames
	return steps, filmTime * time.Duration(steps) / time.Duration(all)
}

func (p *Player) nextFrame(t *turn) {
	msg := filmMsg{t, t.film}
	_, wait := t.filmStride()
	p.app.Start(p.app.Tick(wait, func(time.Time) tea.Msg { return msg }))
}

func (p *Player) filmed(msg filmMsg) {
	t := msg.turn
	if !t.Playing || msg.film != t.film {
		return
	}
	steps, _ := t.filmStride()
	t.Step = min(t.Step+steps, t.LastStep())
	if t.Playing = t.Step < t.LastStep(); t.Playing {
		p.nextFrame(t)
	}
}

// stepInMove stops the film at a step of the chosen option's run.
func (p *Player) stepInMove(step int) {
	t := p.turn
	t.Step, t.Playing, p.settings.Scroll = max(1, min(step, t.LastStep())), false, 0
}

// onwardInMove returns what enter does in a move. After a miss it selects the next untried
// option, so enter alone finds the one that wins. A presenter's key goes there at once.
func (p *Player) onwardInMove() onward {
	switch t := p.turn; {
	case !t.Struck && p.presenting:
		return p.onwardTo(textShowMe, p.showMe)
	case !t.Struck:
		return p.onwardTo(t.Action, func() { p.strike(t.Chosen) })
	case t.Step < t.LastStep():
		return p.onwardTo(textToVerdict, func() { p.stepInMove(t.LastStep()) })
	case t.Winnable() && !t.Tried[t.Shown]:
		return p.onwardTo(textTryAgain, func() { p.selectOption(t.nextUntried()) })
	}
	return p.onwardTo(textGoOn, p.leaveMove)
}

func (t *turn) nextUntried() int {
	if i := slices.Index(t.Tried[t.Chosen:], false); i >= 0 {
		return t.Chosen + i
	}
	return slices.Index(t.Tried, false)
}

// leaveMove goes on to the leg after the move, or to the ending.
func (p *Player) leaveMove() {
	if leg, ok := p.legBeside(1); ok {
		p.enterLeg(leg)
		return
	}
	all := p.route()
	p.switchTo(all[len(all)-1], p.toEnd)
}
