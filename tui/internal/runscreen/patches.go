package runscreen

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/card"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/codeview"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

var (
	textChoose = i18n.New("Press %s to test that change. If it fails, try another.",
		"按 %s，用同样的故障验证改法。不行就再换一个。")
	textVote = i18n.New("Vote. lockstep then runs the whole attack against your choice.",
		"请投票。lockstep 会用同样的故障验证选中的改法。")
	textPatchHolds = i18n.New("That stops it", "改法有效")
	textPatchFails = i18n.New("It still breaks", "还是会出错")
)

// patches returns the duel's patches as choices. Their code would give the answer away.
func (v *View) patches(width int) poster {
	d := v.Exhibit.Duel
	p := v.newPoster(d.Ask, looks.Yours|cells.Bold, width)
	for i := range d.Patches {
		p.gap(partGap)
		for _, line := range cells.Wrap(v.patchLabel(i), width) {
			p = append(p, posterRow{line: line, patch: i + 1})
		}
	}
	return p
}

// verdict returns a patch's code and its strips. Those of the other patches join them if all fit a height.
func (v *View) verdict(width, height int) poster {
	b := v.Exhibit
	var p poster
	p.gap(topGap)
	if lines := b.Duel.Patches[b.Screen.Patch].Lines; lines != nil {
		p.add(codeview.Excerpt(lines, width)...)
		p.gap(partGap)
	}
	withOthers := slices.Clone(p)
	v.addStrips(&withOthers, width-margin, true)
	if withOthers.fits(height - 1) { // with a row to spare, which parts the code from the strips
		return withOthers
	}
	v.addStrips(&p, width-margin, false)
	return p
}

// patchLabel returns a patch's key and name, and its sign once it has been tried. Its width stays the same.
func (v *View) patchLabel(i int) cells.Line {
	patches := v.Exhibit.Duel.Patches
	name := cells.Span{Text: patches[i].Label.In(v.Lang), Look: looks.Title}
	pointer, verdict := cells.Blank(1), cells.Span{}
	if v.Exhibit.Tried[i] {
		name.Look, verdict = looks.Dim, v.patchSign(i)
	}
	if v.Pointer == i+1 {
		pointer, name.Look = cells.Span{Text: v.Sign.Selected, Look: looks.Yours}, looks.Yours|cells.Bold
	}
	verdict.Text = " " + card.Pad(verdict.Text, cells.Width(v.Sign.Yes))
	return cells.Line{card.Key(v.Theme, v.choiceName(i), looks.Yours), pointer, name, verdict}
}

func (v *View) patchSign(i int) cells.Span {
	if v.Exhibit.Duel.Patches[i].Right {
		return cells.Span{Text: v.Sign.Yes, Look: looks.Good}
	}
	return cells.Span{Text: v.Sign.No, Look: looks.Bad}
}

func (v *View) patchesCard(width int) *card.Card {
	c := card.New(v.Theme, width, looks.Yours)
	if v.Voting {
		c.Say(v.tr(textVote), looks.Plain)
		return c
	}
	digits := i18n.New("1, 2 or 3", "1、2 或 3")
	if len(v.Exhibit.Duel.Patches) == 2 {
		digits = i18n.New("1 or 2", "1 或 2")
	}
	c.Say(v.tr(textChoose, digits.In(v.Lang)), looks.Plain)
	return c
}

func (v *View) verdictCard(width int) *card.Card {
	i := v.Exhibit.Screen.Patch
	patch, sign, text := &v.Exhibit.Duel.Patches[i], v.patchSign(i), textPatchFails
	if patch.Right {
		text = textPatchHolds
	}
	title := sign.Text + " " + v.tr(text)
	c := card.New(v.Theme, width, sign.Look, title+v.tr(txt.Colon)+patch.Label.In(v.Lang), title)
	v.addParagraph(c, patch.Verdict.In(v.Lang))
	return c
}
