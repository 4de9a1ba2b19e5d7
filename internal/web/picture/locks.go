package picture

import (
	"cmp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/model/layout"
)

// level is a horizontal part of a lock's line.
type level struct {
	x1, x2, y float64
	joined    bool // to the level before it
	open      bool
}

// pitch returns the distance of lines that run side by side.
func (f *figure) pitch() float64 {
	const widest = 8     // pixels
	const barShare = 0.9 // all strands together fill this much of a bar
	return min(widest, f.barHeight*barShare/float64(f.layout.Strands))
}

// turnX returns where a strand turns that is shifted from x. It stays nearer to x than to any other of
// the turns, which are sorted, so that strands change hands in their order.
func turnX(turns []float64, x, shift float64) float64 {
	i, _ := slices.BinarySearch(turns, x)
	if i > 0 {
		shift = max(shift, (turns[i-1]-x)/2)
	}
	if i+1 < len(turns) {
		shift = min(shift, (turns[i+1]-x)/2)
	}
	return x + shift
}

// levels returns the levels of each line.
func (f *figure) levels() [][]level {
	strands, lines := f.signsOf(layout.PartStrand), make([][]level, len(f.layout.Hollow))
	var turns []float64
	for _, s := range strands {
		turns = append(turns, f.stepX(s.Step), f.stepX(min(s.End, f.step)))
	}
	slices.Sort(turns)
	turns = slices.Compact(turns)
	for _, s := range strands {
		shift := (float64(s.Line%f.layout.Strands) - float64(f.layout.Strands-1)/2) * f.pitch()
		l := level{x1: turnX(turns, f.stepX(s.Step), shift), y: f.ys[s.Lane] + shift, open: s.End > f.step}
		if s.Step == 0 || s.Step < f.first {
			l.x1 = min(l.x1, f.left)
		}
		if l.x2 = max(l.x1, f.nowX); !l.open {
			l.x2 = turnX(turns, f.stepX(s.End), shift)
		}
		before := lines[s.Line]
		l.joined = len(before) > 0 && before[len(before)-1].x2 == l.x1
		lines[s.Line] = append(before, l)
	}
	return lines
}

// join returns a path through the levels, with round corners.
func join(levels []level) string {
	var d strings.Builder
	for i, l := range levels {
		r := min(layout.Measures.Corner, (l.x2-l.x1)/2)
		towards := func(other level) float64 { return l.y + r*float64(cmp.Compare(other.y, l.y)) }
		if l.joined {
			d.WriteString(format("V%vQ%v %v %v %v", towards(levels[i-1]), l.x1, l.y, l.x1+r, l.y))
		} else {
			d.WriteString(format("M%v %v", l.x1, l.y))
		}
		if i+1 < len(levels) && levels[i+1].joined {
			d.WriteString(format("H%vQ%v %v %v %v", l.x2-r, l.x2, l.y, l.x2, towards(levels[i+1])))
		} else {
			d.WriteString(format("H%v", l.x2))
		}
	}
	return d.String()
}

// drawLocks draws each lock as a line in its owner's row.
func (f *figure) drawLocks() {
	const halo = 3 // pixels
	lines, thickness := f.levels(), f.pitch()*layout.Measures.StrandShare
	for _, levels := range lines {
		f.locks.path(join(levels), none, stroke(paper, thickness+halo))
	}
	for i, levels := range lines {
		f.locks.path(join(levels), none, stroke(truth, thickness))
		if f.layout.Hollow[i] {
			f.locks.path(join(levels), none, stroke(paper, thickness*layout.Measures.CoreShare))
		}
		for j, l := range levels {
			if l.open {
				const swell = 0.6 // of a single strand's dot, relative to its line
				f.locks.dot(l.x2, l.y, thickness*(1+swell/float64(f.layout.Strands)), truth)
			}
			if l.joined {
				f.avoidLine(corner{l.x1 - thickness/2, levels[j-1].y}, corner{l.x1 + thickness/2, l.y})
			}
		}
	}
}
