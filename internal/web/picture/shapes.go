package picture

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
)

// drawShapes draws the shapes of a sign that begins at x.
func (f *figure) drawShapes(sign layout.Sign, style layout.PixelLook, x float64) {
	if sign.Lane == scene.None {
		f.bars.path(format("M%v %v", x, f.top)+strings.Repeat("l3 5l-3 5", int(f.bottom-f.top)/10), none, stroke(quiet, 1))
	}
	if style.Line != nil {
		f.drawLine(sign, style.Line)
	}
	open := sign.End > f.step
	for _, s := range style.Shapes {
		y, height, end := f.rowY(sign.Lane, s.Row), s.Height*f.barHeight, f.stepX(min(sign.End, f.step))
		if s.Band {
			y = f.tops[sign.Lane] + f.heights[sign.Lane]/2
			if height = f.heights[sign.Lane] - 2; open {
				end = f.right
			}
		}
		b, l := box{x, y - height/2, end, y + height/2}, &f.bars
		if s.Glyph != "" {
			l = &f.marks
			f.avoid(box{x - 4, y - 4, x + 4, y + 4})
		}
		l.shape(s, b, sign.Tone)
		if open && style.Leased {
			s.Opacity, s.Dashes = 0.45, "2 4"
			l.shape(s, box{f.nowX, b.y1, f.deadlineX(sign.Lane), b.y2}, sign.Tone)
		}
	}
}

// deadlineX returns where a client's lease ends. Beyond the axis, the longest lease fills the
// remaining room, unless it has less than a second left.
func (f *figure) deadlineX(lane int) float64 {
	const stub = 14 // so that a belief that begins now is visible
	until := f.Lanes[lane].Until.At(f.step)
	x := max(f.x(until), f.nowX+stub)
	if end := f.times[len(f.times)-1]; until > end {
		longest := max(1000, slicex.Max(f.Lanes, func(l scene.Lane) float64 { return l.Until.At(f.step) - end }))
		x += (f.right - x) * layout.Weight(until-end) / layout.Weight(longest)
	}
	return x
}

// shape draws a shape in a box, whose height is 0 for a glyph or a line.
func (l *layer) shape(s layout.Shape, b box, tone string) {
	colour := func(name string) paint {
		if name == "tone" {
			return tones[tone]
		}
		return cmp.Or(colours[name], none)
	}
	look := stroke(colour(s.Stroke), s.Width) + ` stroke-linecap="round"`
	if s.Dashes != "" {
		look += dashes(s.Dashes)
	}
	if s.Opacity > 0 {
		look += fmt.Sprintf(` fill-opacity="%v"`, s.Opacity)
	}
	switch {
	case s.Glyph != "":
		l.path(format("M%v %v%s", b.x1, b.y1, s.Glyph), colour(s.Fill), look)
	case b.y1 == b.y2:
		l.path(format("M%v %vH%v", b.x1, b.y1, b.x2), none, look)
	default:
		l.rect(b, colour(s.Fill), look)
	}
	if s.Fill == "hatch" {
		l.hatch(b, format(` opacity="%v"`, 0.65*cmp.Or(s.Opacity, 1)))
	}
}
