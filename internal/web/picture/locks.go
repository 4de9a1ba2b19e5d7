package picture

import (
	"math"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/model/scene"
)

// level is a horizontal part of a lock line, or a gap if its lane is [scene.None].
type level struct {
	x1, x2, y float64
	lane      int
}

// pitch returns the distance of lines that run side by side.
func (f *figure) pitch() float64 { return min(8, f.barHeight*0.9/float64(f.layout.Strands)) }

func (f *figure) levels(line int) (levels []level) {
	shift := (float64(line%f.layout.Strands) - float64(f.layout.Strands-1)/2) * f.pitch()
	for i, s := range stretches(f, f.Lines[line].Lane) {
		l := level{x1: s.x1 + shift, x2: s.x2 + shift, lane: s.Value}
		if i == 0 {
			l.x1 = min(l.x1, f.left)
		}
		if s.open {
			l.x2 = max(l.x1, f.nowX)
		}
		if l.lane != scene.None {
			l.y = f.ys[l.lane] + shift
		}
		if l.lane != scene.None || s.open || l.x2 > l.x1 {
			levels = append(levels, l)
		}
	}
	return levels
}

// join returns a path through the levels, with round corners.
func join(levels []level) string {
	var d strings.Builder
	for i, l := range levels {
		if l.lane == scene.None {
			continue
		}
		r := min(7, (l.x2-l.x1)/2)
		if i > 0 && levels[i-1].lane != scene.None {
			d.WriteString(format("V%vQ%v %v %v %v", l.y+math.Copysign(r, levels[i-1].y-l.y), l.x1, l.y, l.x1+r, l.y))
		} else {
			d.WriteString(format("M%v %v", l.x1, l.y))
		}
		if i+1 < len(levels) && levels[i+1].lane != scene.None {
			d.WriteString(format("H%vQ%v %v %v %v", l.x2-r, l.x2, l.y, l.x2, l.y+math.Copysign(r, levels[i+1].y-l.y)))
		} else {
			d.WriteString(format("H%v", l.x2))
		}
	}
	return d.String()
}

// drawLocks draws each lock as a line in its owner's row.
func (f *figure) drawLocks() {
	thickness := f.pitch() * 0.66
	for i := range f.Lines {
		f.locks.path(join(f.levels(i)), none, stroke(paper, thickness+3))
	}
	for i := range f.Lines {
		levels, look := f.levels(i), stroke(truth, thickness)
		if f.layout.Dashed[i] {
			look += dashes("9 4")
		}
		f.locks.path(join(levels), none, look)
		for j, l := range levels {
			if l.lane == scene.None {
				continue
			}
			if j == len(levels)-1 {
				f.locks.dot(l.x2, l.y, thickness*(1+0.6/float64(f.layout.Strands)), truth)
			} else if next := levels[j+1]; next.lane != scene.None {
				f.avoid(box{l.x2 - 4, min(l.y, next.y), l.x2 + 4, max(l.y, next.y)})
			}
		}
	}
}
