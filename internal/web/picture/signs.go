package picture

import (
	"cmp"
	"math"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
)

// em is the base font size, in pixels. The lengths of a [layout.PixelLook] are multiples of it.
const em = 15.4

// drawSigns places the layout's signs of one turn.
func (f *figure) drawSigns(turn layout.Turn) {
	type styleInLane struct {
		style layout.Style
		lane  int
	}
	labelled, previous := map[layout.Style]bool{}, map[styleInLane]float64{} // the x of the sign drawn last
	for _, l := range f.layout.Signs {
		l.Lane = l.PixelLane()
		style, key := layout.Pixels[l.Style], styleInLane{l.Style, l.Lane}
		if !l.InPixels() || style.Turn != turn || l.Step > f.step || l.End < f.first || style.Once && labelled[l.Style] {
			continue
		}
		x := f.stepX(l.Step)
		labelled[l.Style] = len(l.Forms) > 0 && len(style.Spots) > 0 && (f.roomy || !style.Roomy) && f.putLabel(l, style)
		if !labelled[l.Style] && l.End <= f.step && math.Abs(f.stepX(l.End)-previous[key]) < style.Apart*em {
			continue
		}
		previous[key] = x
		f.drawShapes(l, style, x)
	}
}

// putLabel writes the first form that finds a spot, and reports whether one did.
func (f *figure) putLabel(l layout.Sign, style layout.PixelLook) bool {
	look := font{size: math.Round(cmp.Or(style.Size, 0.78) * em), colour: tones[l.Tone], bold: style.Bold}
	if style.Ground != "bare" && (style.Ground != "" || style.Spots[0].Edge == 0) {
		look.plate = paper
	}
	if style.Spots[0].At == layout.AtNames {
		f.labels.text(f.in(l.Forms[0]), look, spot{margin + 10, f.rowY(l.Lane, l.Points[0].Row), atStart})
		return true
	}
	room := f.right - f.left
	if first := style.Spots[0]; first.Open {
		room = f.right - f.nowX - (first.DX+1)*em
	}
	return slices.ContainsFunc(l.Forms, func(form i18n.Text) bool {
		text := f.in(form)
		if style.Cut > 0 {
			text = look.cut(text, min(style.Cut*em, room))
		}
		spots := slicex.Map(style.Spots, func(s layout.Spot) []spot { return f.spotsOf(l, s, look.width(text)+em/2) })
		return f.labels.put(text, look, slices.Concat(spots...)...)
	})
}

// spotsOf returns the positions that one spot of a style offers to a label of some width.
func (f *figure) spotsOf(l layout.Sign, s layout.Spot, width float64) (spots []spot) {
	if s.Open && l.End <= f.step {
		return nil
	}
	x1, x2, dx := f.stepX(l.Step), f.stepX(min(l.End, f.step)), s.DX*em
	from, to := x1+dx, x1+dx
	switch s.At {
	case layout.AtTurn:
		turn := l.Points[len(l.Points)-2]
		return []spot{{f.x(turn.At) + turn.DX*em + dx, f.rowY(turn.Lane, turn.Row) + s.DY*em, s.Anchor}}
	case layout.AtEnd:
		from, to = x2+dx, x2+dx
	case layout.Along:
		to = max(from, x2)
	case layout.Inside:
		from, to = from+width*s.Anchor, x2-dx-width*(1-s.Anchor)
	case layout.Ahead:
		from, to = x2+dx, f.right
	}
	for shift := 0.0; from+shift <= to; shift += 6 {
		x := from + shift
		if s.Anchor == atEnd {
			x = to - shift
		}
		if l.Lane != scene.None {
			spots = append(spots, spot{x, f.rowY(l.Lane, s.Row), s.Anchor})
			continue
		}
		for lane, y := range f.tops {
			spots = append(spots, spot{x, y + f.heights[lane], s.Anchor})
		}
	}
	return spots
}
