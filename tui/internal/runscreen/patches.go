package runscreen

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/card"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/codeview"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

var (
	textChoose = i18n.New("Press %s. lockstep then runs the whole attack against your choice.",
		"按 %s 选一个。lockstep 会对它把整个攻击重跑一遍。")
	textVote = i18n.New("Vote. lockstep then runs the whole attack against your choice.",
		"请投票。lockstep 会对选中的改法把整个攻击重跑一遍。")
	textOnlyPatch = i18n.New("Does it hold? lockstep runs the whole attack against this change.",
		"它挡得住吗？lockstep 会对这个改法把整个攻击重跑一遍。")
	textFirstCounts = i18n.New("Only your first pick counts in your score.", "只有第一次的选择计入成绩。")
	textPatchHolds  = i18n.New("That stops it", "挡住了")
	textPatchFails  = i18n.New("It still breaks", "还是会出错")
)

// addPatches adds the duel's patches as choices. Their labels stand beside the code, unless that would wrap it.
func (v *View) addPatches(p *poster, width int) {
	const indent = 4 // of code below its label
	d, left, code := v.Board.Duel, 0, 0
	for i, patch := range d.Patches {
		left = max(left, v.patchLabel(i).Width()+columnGap)
		for _, line := range codeview.Excerpt(patch.Lines, width) {
			code = max(code, line.Width())
		}
	}
	p.add(v.say(d.Ask, looks.Yours|cells.Bold, width)...)
	for i, patch := range d.Patches {
		lines := codeview.Excerpt(patch.Lines, width)
		if left+code > width || left == 0 {
			blank := cells.Blank(min(indent, width-code))
			left, lines = 0, cells.Indent(lines, blank, blank)
		}
		p.gap(partGap)
		for _, line := range labelled(v.patchLabel(i), lines, left, width) {
			*p = append(*p, posterRow{line: line, patch: i + 1})
		}
	}
}

// patchLabel returns a patch's key and name, and its sign once it has been tried. Its width stays the same.
func (v *View) patchLabel(i int) cells.Line {
	patches := v.Board.Duel.Patches
	name := cells.Span{Text: patches[i].Label.In(v.Lang), Look: looks.Title}
	if len(patches) == 1 {
		return cells.Line{name}
	}
	pointer, verdict := cells.Blank(1), cells.Span{}
	if v.Board.Tried[i] {
		name.Look, verdict = looks.Dim, v.patchSign(i)
	}
	if v.Pointer == i+1 {
		pointer, name.Look = cells.Span{Text: v.Sign.Selected, Look: looks.Yours}, looks.Yours|cells.Bold
	}
	verdict.Text = " " + card.Pad(verdict.Text, cells.Width(v.Sign.Yes))
	return cells.Line{card.Key(v.Theme, v.choiceName(i), looks.Yours), pointer, name, verdict}
}

func (v *View) patchSign(i int) cells.Span {
	if v.Board.Duel.Patches[i].Right {
		return cells.Span{Text: v.Sign.Yes, Look: looks.Good}
	}
	return cells.Span{Text: v.Sign.No, Look: looks.Bad}
}

func (v *View) addPatch(p *poster, i, width int) {
	p.gap(partGap)
	p.add(codeview.Excerpt(v.Board.Duel.Patches[i].Lines, width)...)
}

func (v *View) mendCard(width int) *card.Card {
	c := card.New(v.Theme, width, looks.Yours)
	switch n := len(v.Board.Duel.Patches); {
	case n == 1:
		c.Say(v.tr(textOnlyPatch), looks.Plain)
	case v.Voting:
		c.Say(v.tr(textVote), looks.Plain)
	default:
		digits := i18n.Sprintf("1 to %d", "1 到 %d", n)
		if n == 2 {
			digits = i18n.New("1 or 2", "1 或 2")
		}
		c.Say(v.tr(textChoose, digits.In(v.Lang)), looks.Plain)
		if v.Board.Scored {
			c.Say(v.tr(textFirstCounts), looks.Dim)
		}
	}
	return c
}

func (v *View) verdictCard(width int) *card.Card {
	i := v.Board.Screen.Patch
	patch, sign, text := &v.Board.Duel.Patches[i], v.patchSign(i), textPatchFails
	if patch.Right {
		text = textPatchHolds
	}
	title := sign.Text + " " + v.tr(text)
	c := card.New(v.Theme, width, sign.Look, title+v.tr(txt.Colon)+patch.Label.In(v.Lang), title)
	v.addParagraph(c, patch.Verdict.In(v.Lang))
	return c
}
