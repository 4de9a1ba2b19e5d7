package player

import (
	"context"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
)

// A move's run plays in filmFrames frames at most, whatever its length.
const (
	filmTime   = time.Second
	filmFrames = 25
)

var textMoveFails = i18n.New("Your move does not run: %s", "这一招无法运行：%s")

// turn is the user's position in a move. It lasts as long as the player, so going back finds the
// options that were tried.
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

// fetchMove makes the runs of a move, and then calls then. If they fail, the route passes over the move.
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

// showMove shows a screen of a move. An outcome plays, unless the user returns to it from another leg.
func (p *Player) showMove(s *route.Screen) {
	t := p.turns[s.Move]
	within := p.mode == attacking && p.turn == t
	p.closeDialog()
	p.closePane()
	p.mode, p.turn, p.playback.on = attacking, t, false
	p.selectOption(s.Option)
	switch {
	case s.Kind == route.KindMove:
	case within:
		p.strike(s.Option)
	default:
		t.Struck = true
		p.stepInMove(t.LastStep())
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
	if t.Options[option].Wins && !t.shown && !p.presenting() {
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
	s, _ := p.here()
	p.arrive(p.target(s.Show))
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

func (p *Player) leaveMove() {
	p.follow(func() route.Way {
		s, _ := p.here()
		return s.Skip
	})
}
