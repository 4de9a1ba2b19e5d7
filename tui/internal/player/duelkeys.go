package player

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

var (
	textOnlyNarrated = i18n.New("only in the narrated variants; v opens them", "只在带讲解的变体里可用；按 v 打开")
	textNoRunHere    = i18n.New("this screen shows no run; enter goes on", "这一屏没有运行；按 enter 继续")
	textNoSkip       = i18n.New("nothing to skip here; enter goes on", "这里没有可跳过的；按 enter 继续")
	hintSkip         = i18n.New("skip this part", "跳过这一段")
	hintTurn         = i18n.New("change the attack", "调整攻击")
)

// dialHintWidth is the number of columns from which a dial's card always has room to name its keys.
const dialHintWidth = 60

// duelKeys returns the keys of a screen of the material.
func (p *Player) duelKeys() []screen.Key {
	b := p.board()
	keys := slices.Clone(p.keys)
	for i := range keys {
		p.adaptKey(&keys[i], b)
	}
	if b.Screen.Kind == route.KindRemember {
		keys = slicex.Map(keys, p.atEnding)
	}
	return cover(p.boardKeys(b), keys)
}

// adaptKey makes a key of the narrated variants work on a board, or say why it does not.
func (p *Player) adaptKey(k *screen.Key, b *runscreen.Board) {
	off := func(reason i18n.Text) {
		k.Off, k.First = func() i18n.Text { return reason }, i18n.Text{}
	}
	switch name := k.Names[0]; name {
	case "enter", "pgup", "pgdown", "up", "down", "left", forwardKey, "a", "t", "e", "p", "q", "y":
	case "g":
		k.Do = func() { p.shiftOnBoard(-screen.Far) }
	case "G":
		k.Do = func() { p.shiftOnBoard(screen.Far) }
	case "m":
		k.Do = p.goOn
	case "M":
		k.Do = p.goBack
	case "n":
		k.Help = hintSkip
		off(textNoSkip)
	case "J":
		if b.Screen.Kind == route.KindCode || b.Screen.Leg == catalog.FixLeg {
			k.Hints = []screen.Hint{{Rank: 60, Text: endingHints[name].Text}}
		}
	case variantKey, "V":
		k.Do, k.Off, k.Hints = p.toVariants, nil, nil
		if k.Help = i18n.New("the lesson's narrated variants", "本课带讲解的变体"); name == variantKey {
			k.First = k.Help
		}
	case "w", "b", "c":
		k.Do, k.Hints = p.onNarrated(k.Do), nil
	case "d", "s", "tab", "shift+tab", "z", "u", "U":
		switch {
		case b.Round() == nil:
			off(textNoRunHere)
		case b.Screen.Kind == route.KindDial && !p.scrolls() && !p.settings.Messages:
			k.Hints = nil
		case name == "s" && p.settings.Code == runscreen.NoCode:
			k.Hints = []screen.Hint{{Rank: 56, Text: i18n.New("code", "代码")}}
		}
	default:
		off(textOnlyNarrated)
	}
}

// boardKeys returns the keys that only a board has.
func (p *Player) boardKeys(b *runscreen.Board) (keys []screen.Key) {
	shift := func(by int) func() { return func() { p.shiftOnBoard(by * p.times()) } }
	add := func(text i18n.Text, do func(), name string, rank int) {
		k := action(text, do, name)
		k.First = text
		keys = append(keys, k.Ranked(rank))
	}
	showMe := i18n.New("show me", "看答案")
	switch s := b.Screen; {
	case s.Kind == route.KindWhy:
	case s.Kind == route.KindDial:
		keys = append(keys, action(hintTurn, shift(1), forwardKey, "l", "+", "="),
			unhinted(action(hintTurn, shift(-1), "left", "h", "-")))
		keys[0].Hints[0].Keys = []string{"left", forwardKey}
		keys[0].Hints[0].When = func() bool { return p.app.Width < dialHintWidth }
		if s.Show != nil {
			add(showMe, p.showAttack, "tab", actionRank)
			keys[len(keys)-1].Hints[0].When = func() bool { return !b.Result().Breaks }
		}
	case len(s.Choices) > 1:
		keys = answerKeys(len(s.Choices), i18n.New("test a change", "检验一个改法"), p.choosePatch)
		point := i18n.New("highlight a change", "选中一个改法")
		keys = append(keys, unhinted(action(point, shift(1), forwardKey, "l", "+", "=")),
			unhinted(action(point, shift(-1), "left", "h", "-")))
		add(showMe, p.toNextScreen, "tab", actionRank)
	default:
		keys = append(keys, unhinted(action(textGoOn, p.goOn, forwardKey, "l")),
			action(textLookBack, p.goBack, "left", "h"))
		if s.Kind == route.KindRemember {
			return slicex.Map(keys, unhinted)
		}
	}
	add(hintSkip, p.skipLeg, "n", 70)
	return keys
}
