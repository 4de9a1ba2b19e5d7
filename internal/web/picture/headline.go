package picture

import (
	"cmp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
)

// headline is the current headline, laid out for a width.
type headline struct {
	*view
	scene.Headline
	room   float64
	value  font
	widths []float64 // of the sides
}

var labelFont, noteFont = bold(14, ink), plain(13, quiet)

// signBefore returns the sign left of a side, or "".
func signBefore(h scene.Headline, side int) string {
	if side == 1 || side > 1 && h.Sign == scene.SignDeadlock {
		return h.Sign
	}
	return ""
}

// layOutHeadline picks the largest values that fit, down to a size of least pixels. If none
// fit, it narrows all sides in proportion.
func (v *view) layOutHeadline(room, least float64) (h *headline, fits bool) {
	h = &headline{view: v, Headline: v.Headlines[v.now.Headline], room: room}
	h.widths = make([]float64, len(h.Sides))
	var sides, gaps float64
	for size := 54.0; size >= least; size -= 2 {
		h.value, sides, gaps = bold(size, ink), 0, 0
		for i, side := range h.Sides {
			h.widths[i] = max(labelFont.width(v.in(side.Label)), h.valueWidth(side), min(noteFont.width(v.in(side.Note)), 130))
			sides, gaps = sides+h.widths[i], gaps+h.gapBefore(i)
		}
		if sides+gaps <= room {
			h.widths[len(h.widths)-1] += room - sides - gaps
			return h, true
		}
	}
	for i := range h.widths {
		h.widths[i] *= (room - gaps) / sides
	}
	return h, false
}

func (h *headline) gapBefore(side int) float64 {
	switch {
	case side == 0:
		return 0
	case signBefore(h.Headline, side) != "":
		return h.value.size + 10
	}
	return 28
}

func (h *headline) valueWidth(side scene.Side) (width float64) {
	if len(side.Chips) == 0 {
		return h.value.width(h.in(side.Value))
	}
	for _, chip := range side.Chips {
		_, _, w := h.chip(chip)
		width += w + chipGap
	}
	return width - chipGap
}

// draw returns the y below the headline.
func (h *headline) draw(l *layer, y float64) float64 {
	ask := plain(14, quiet)
	l.text(ask.cut(h.in(h.Ask), h.room), ask, spot{margin, y + 10, atStart})
	x, middle, below := margin, y+50+h.value.size/2, y+66+h.value.size
	bottom := below
	for i, side := range h.Sides {
		gap, room := h.gapBefore(i), h.widths[i]
		l.text(signBefore(h.Headline, i), bold(h.value.size*0.85, tones[h.Tone]), spot{x + gap/2, middle + 2, atMiddle})
		x += gap
		label := h.in(side.Label)
		if labelFont.width(label) > room {
			label = h.fitNames(cmp.Or(h.in(side.Brief), label), labelFont, room)
		}
		l.text(label, bold(labelFont.size, tones[side.Tone]), spot{x, y + 36, atStart})
		h.drawValue(l, side, x, middle, room)
		for row, line := range noteFont.wrap(h.in(side.Note), room+14, 2) {
			l.text(line, noteFont, spot{x, below + 17*float64(row), atStart})
			bottom = max(bottom, below+17*float64(row+1))
		}
		x += room
	}
	return bottom
}

// drawValue draws a side's chips if they fit, or else its value. Only a verdict is coloured.
func (h *headline) drawValue(l *layer, side scene.Side, x, y, room float64) {
	if len(side.Chips) == 0 || h.valueWidth(side) > room+0.01 {
		look := h.value
		if side.Tone == scene.ToneGood || side.Tone == scene.ToneWrong {
			look.colour = tones[side.Tone]
		}
		l.text(h.fitNames(h.in(side.Value), look, room), look, spot{x, y, atStart})
		return
	}
	for _, chip := range side.Chips {
		text, look, width := h.chip(chip)
		fill := map[string]paint{scene.ToneBelief: beliefTint, scene.ToneTruth: truthTint, scene.ToneWrong: wrongTint}[chip.Tone]
		radius := h.value.size / 2
		l.rect(box{x, y - radius, x + width, y + radius}, cmp.Or(fill, paper), format(` rx="%v"`, radius)+stroke(tones[chip.Tone], 2.5))
		l.text(text, look, spot{x + width/2, y, atMiddle})
		x += width + chipGap
	}
}

const chipGap = 8 // pixels

// chip returns the text, the font and the width of a circle, which a long text stretches.
func (h *headline) chip(c scene.Chip) (text string, look font, width float64) {
	look = bold(max(h.value.size*0.42, 12), ink)
	if c.Tone == scene.ToneQuiet {
		look.colour = quiet
	}
	text = h.fitNames(h.in(c.Text), look, 160)
	return text, look, max(h.value.size, look.width(text)+h.value.size*0.4)
}

// fitNames shortens the lanes' names in a text until it fits, and cuts it only after that.
func (v *view) fitNames(text string, f font, room float64) string {
	lanes := slices.Clone(v.Lanes)
	slices.SortStableFunc(lanes, func(a, b scene.Lane) int { return len(b.Name.En) - len(a.Name.En) }) // one may begin another
	fitted := text
	for most := 20; most > 4 && f.width(fitted) > room+0.01; most -= 3 {
		var pairs []string
		for _, lane := range lanes {
			form := lane.NameThat(func(name i18n.Text) bool { return len([]rune(name.En)) <= most })
			pairs = append(pairs, v.in(lane.Name), v.in(form))
		}
		fitted = strings.NewReplacer(pairs...).Replace(text)
	}
	return f.cut(fitted, room)
}
