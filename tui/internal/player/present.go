package player

import (
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/uitext"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

func (p *Player) togglePresenting() {
	if p.cursor.Presenting() {
		p.cursor.StopPresenting()
	} else {
		p.cursor.Present()
	}
	p.display.Pause()
	p.display.ClosePane()
	p.mover.UncoverRun()
}

// presentKeys include what clickers send: page keys, arrows, and b or a full stop to blank.
func (p *Player) presentKeys() []screen.Key {
	stop := screen.Action(i18n.New("stop presenting", "结束演示"), p.togglePresenting, "p", "esc", "q")
	stop.Hints[0].Rank = screen.Pinned
	keys := []screen.Key{
		screen.Action(uitext.GoOn, p.walker.GoOn, "pgdown", "right", "l", "space", "down", "j", "enter"),
		screen.Action(txt.HintBack, p.walker.GoBack, "pgup", "left", "h", "up", "k"),
		screen.Unhinted(screen.Action(i18n.New("blank the screen", "黑屏"), p.cursor.Blank, "b", ".")),
		stop,
	}
	if q := p.display.Question(); q != nil && p.display.Dialog() == nil {
		keys = append(keys, screen.AnswerKeys(len(q.Choices), txt.Answer, p.walker.Answer)...)
	}
	return keys
}

// blankKeys make every key bring the screen back, and leave the footer empty.
func (p *Player) blankKeys() []screen.Key {
	keys := slices.Concat(cover(p.presentKeys(), p.keys), p.app.Global)
	for i, k := range keys {
		if !k.Always {
			k.Do, k.Off = p.cursor.Present, nil
		}
		keys[i] = screen.Unhinted(k)
	}
	return keys
}
