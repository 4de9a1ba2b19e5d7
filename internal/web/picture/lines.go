package picture

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/model/layout"
)

type corner struct{ x, y float64 }

// corners returns a sign's line up to a time. A slope bends at each instant, as the scale does.
func (f *figure) corners(points []layout.Point, until float64) (corners []corner) {
	for i, p := range points {
		to := corner{f.x(p.At) + p.DX*em, f.rowY(p.Lane, p.Row)}
		if before := points[max(i-1, 0)]; before.At < p.At && (before.Lane == p.Lane || p.At > until) {
			y := corners[len(corners)-1].y
			for _, at := range f.times {
				if before.At < at && at < p.At && at <= until {
					corners = append(corners, corner{f.x(at), y + (to.y-y)*(at-before.At)/(p.At-before.At)})
				}
			}
		}
		if p.At > until {
			break
		}
		corners = append(corners, to)
	}
	for i := len(corners) - 2; i >= 0; i-- { // a corner that steps aside must not pass the next one
		corners[i].x = min(corners[i].x, corners[i+1].x)
	}
	return slices.Compact(corners)
}

// drawLine draws a sign's line as far as it has come.
func (f *figure) drawLine(sign layout.Sign, line *layout.Line) {
	until := math.Inf(1)
	if line.Grows {
		until = f.Steps[min(sign.End, f.step)].At
	}
	corners := f.corners(sign.Points, until)
	first, last, before := corners[0], corners[len(corners)-1], corners[max(len(corners)-2, 0)]
	s := line.Shape
	for _, c := range corners[1:] {
		s.Glyph += format("L%v %v", c.x, c.y)
	}
	if s.Fill != "" {
		area := layout.Shape{Glyph: s.Glyph + format("V%v", first.y), Fill: s.Fill, Opacity: s.Opacity}
		f.ground.shape(area, box{x1: first.x, y1: first.y}, sign.Tone)
		s.Fill, s.Glyph = "", strings.Replace(s.Glyph, "L", "M", 1)
		f.ground.shape(s, box{x1: first.x, y1: first.y}, sign.Tone)
		return
	}
	colour, tip := tones[sign.Tone], line.Tip
	s.Glyph = cmp.Or(s.Glyph, "h0")
	f.locks.shape(s, box{x1: first.x, y1: first.y}, sign.Tone)
	if line.Grows && sign.End > f.step {
		tip = ""
	}
	const endRadius, startRim = 4, 1.5 // of the dots
	headSize := layout.Measures.HeadLength + layout.Measures.HeadGrowth*s.Width
	head := arrowHead(before.x, before.y, last.x, last.y, headSize)
	switch tip {
	case layout.TipArrow:
		f.marks.path(head, colour, stroke(colour, hairline))
	case layout.TipHollow:
		f.marks.path(head, paper, stroke(colour, thinLine))
	case layout.TipCross:
		f.marks.path(cross(last.x, last.y), none, stroke(colour, heavyLine))
	default:
		f.marks.dot(last.x, last.y, endRadius, colour)
	}
	if line.Tip != layout.TipHollow {
		f.marks.dot(first.x, first.y, startRim+s.Width, colour)
	}
}

// avoidLines keeps labels off the upright parts of the signs' lines.
func (f *figure) avoidLines() {
	for _, sign := range f.layout.Signs {
		line := layout.Pixels[sign.Style].Line
		if line != nil && sign.InPixels() && line.Fill == "" && sign.Step <= max(f.step, f.until) {
			corners := f.corners(sign.Points, math.Inf(1))
			for i, c := range corners[1:] {
				if from := corners[i]; from.y != c.y {
					f.avoidLine(from, c)
				}
			}
		}
	}
}

func (f *figure) avoidLine(from, to corner) {
	f.avoid(box{from.x, min(from.y, to.y), to.x, max(from.y, to.y)}.widened(layout.Measures.LineRoom))
}
