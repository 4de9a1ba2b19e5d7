package player

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

func (p *Player) togglePresenting() {
	if p.presenting() {
		p.staging = alone
	} else {
		p.staging = presented
	}
	p.playback.on = false
	p.closePane()
	p.showRun()
}

// presentKeys include what clickers send: page keys, arrows, and b or a full stop to blank.
func (p *Player) presentKeys() []screen.Key {
	stop := action(i18n.New("stop presenting", "结束演示"), p.togglePresenting, "p", "esc", "q")
	stop.Hints[0].Rank = screen.Pinned
	keys := []screen.Key{
		action(textGoOn, p.goOn, "pgdown", forwardKey, "l", " ", "down", "j", "enter"),
		action(txt.HintBack, p.goBack, "pgup", "left", "h", "up", "k"),
		unhinted(action(i18n.New("blank the screen", "黑屏"), func() { p.staging = blanked }, "b", ".")),
		stop,
	}
	if q := p.question(); q != nil && p.dialog == nil {
		keys = append(keys, answerKeys(len(q.Choices), textAnswer, p.answer)...)
	}
	return keys
}

// blankKeys make every key bring the screen back, and leave the footer empty.
func (p *Player) blankKeys() []screen.Key {
	keys := slices.Concat(cover(p.presentKeys(), p.keys), p.app.Global)
	for i, k := range keys {
		if !k.Always {
			k.Do, k.Off = func() { p.staging = presented }, nil
		}
		keys[i] = unhinted(k)
	}
	return keys
}
