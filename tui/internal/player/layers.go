package player

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// Keys implements [screen.Screen]. The keys of a mode cover the player's, and those of a
// dialog cover both.
func (p *Player) Keys() []screen.Key {
	keys := p.keys
	if p.mode == onBoard {
		keys = cover(p.boardKeys(), slicex.Map(keys, p.overBoard))
	}
	if p.inMaterial() {
		keys = cover(p.legKeys(), keys)
	}
	switch {
	case p.awaitsRoute():
		keys = slicex.Map(keys, whileLoading)
	case p.run == nil:
	case p.staging == blanked:
		return p.blankKeys()
	case p.presenting():
		keys = cover(p.presentKeys(), slicex.Map(keys, unhinted))
	case p.dialog != nil || p.showsPane() || p.mode == onBoard:
	case p.question() != nil:
		keys = cover(p.questionKeys(p.question()), slicex.Map(keys, unhinted))
	case p.atLessonEnding() && !p.comparing():
		keys = slicex.Map(keys, p.atEnding)
	default:
		keys = cover(p.verdictKeys(), keys)
	}
	if d := p.dialog; d != nil && p.run != nil {
		keys = cover(p.dialogKeys(d), slicex.Map(keys, p.dismissing))
	}
	if p.run != nil && p.busy(slotRun) {
		keys = cover([]screen.Key{{Names: []string{"esc"}, Help: i18n.New("cancel the run", "取消运行"), Do: p.cancelRun}}, keys)
	}
	if p.presenting() {
		global := slicex.Map(p.app.GlobalKeys(nil), unhinted)
		return slices.Concat(keys, global)
	}
	return slices.Concat(keys, p.app.GlobalKeys(nil))
}

// whileLoading switches a key off, unless it leaves the lesson.
func whileLoading(k screen.Key) screen.Key {
	if k.Names[0] != "q" {
		k.Off = func() i18n.Text { return textLoading }
	}
	return k
}

// endingHints are the keys that the footer of a lesson's ending offers.
var endingHints = map[string]screen.Hint{
	"F":    {Rank: 5, Text: i18n.New("the finished lock", "完整实现")},
	"b":    {Rank: 10, Text: i18n.New("try to break it", "试着找漏洞")},
	"J":    {Rank: 15, Text: i18n.New("in Java", "Java 写法")},
	"t":    {Rank: 20, Text: i18n.New("read more", "看详解")},
	"e":    {Rank: 30, Text: i18n.New("exercise", "做练习")},
	"pgup": {Rank: 40, Text: textLookBack},
	"q":    {Rank: 50, Text: txt.HintBack},
}

func (p *Player) atEnding(k screen.Key) screen.Key {
	name := k.Names[0]
	hint := endingHints[name]
	if name == "J" {
		hint.Text = p.javaHint(hint.Text)
	}
	k.Hints = append(unhinted(k).Hints, hint)
	return k
}

func (p *Player) enterKey() *screen.Key { return screen.FindKey(p.Keys(), "enter") }

// cover returns the keys of top, and those of below under the names that top leaves free. A key
// that covers one of the help's first page takes its place there.
func cover(top, below []screen.Key) []screen.Key {
	taken := func(name string) bool { return screen.FindKey(top, name) != nil }
	keys := slices.Clone(top)
	for _, k := range below {
		if over := screen.FindKey(keys[:len(top)], k.Names[0]); over != nil && !k.First.IsZero() {
			over.First, k.First = over.Help, i18n.Text{}
		}
		k.Names = slices.DeleteFunc(slices.Clone(k.Names), taken)
		if len(k.Names) > 0 {
			keys = append(keys, k)
		}
	}
	return keys
}

// dismissing returns a key of the player as it works under a dialog.
func (p *Player) dismissing(k screen.Key) screen.Key {
	do := k.Do
	k.Do = func() {
		p.dismiss()
		do()
	}
	return unhinted(k)
}
