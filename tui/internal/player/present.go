package player

import (
	"fmt"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

func (p *Player) togglePresenting() {
	p.presenting, p.comparing, p.playing = !p.presenting, false, false
	p.showLanes()
	p.loadBeside()
}

// presentKeys include what clickers send: page keys, arrows, and b or a full stop to blank.
func (p *Player) presentKeys() []screen.Key {
	keys := []screen.Key{
		action(i18n.New("next stop: first the question, then the answer", "下一处：先提问，再揭晓"), p.forward, forwardKey, "l", "pgdown", " ", "down", "j", "enter"),
		action(helpPreviousStop, func() { p.MoveTo(p.nextStop(p.step, -1)) }, "left", "h", "pgup", "up", "k"),
		action(i18n.New("blank the screen", "黑屏"), func() { p.blank = true }, "b", "."),
	}
	if q := p.question(); q != nil && p.dialog == nil {
		keys = append(keys, answerKeys(len(q.Choices), func(choice int) { p.answer(q.Event, choice) })...)
	}
	return append(mapKeys(keys, unhinted), action(i18n.New("stop presenting", "结束演示"), p.togglePresenting, "p", "esc", "q"))
}

// blankKeys make every key bring the screen back, and leave the footer empty.
func (p *Player) blankKeys() []screen.Key {
	return mapKeys(slices.Concat(cover(p.presentKeys(), p.keys), p.app.Global), func(k screen.Key) screen.Key {
		if !k.Always {
			k.Do, k.Off = func() { p.blank = false }, nil
		}
		return unhinted(k)
	})
}

// prompt returns the question at the cursor for an audience, or nil.
func (p *Player) prompt() []string {
	q := p.question()
	if q == nil {
		return nil
	}
	lines := []string{q.Text}
	for i, c := range q.Choices {
		lines = append(lines, fmt.Sprintf("%d  %s", i+1, c.Text))
	}
	return lines
}
