package figure

import (
	"math"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/layout"
)

// layOutColumns returns the column of each step.
func (f *Figure) layOutColumns() []int {
	own := f.columnsAfter([]int{0})
	shared := f.sharedSteps()
	if shared == 0 {
		return own
	}
	alike, end := f.columnsAfter(f.options.Alike.columns[:shared+1]), max(f.scale.StoryEnd, shared)
	if alike[end] >= f.width && own[end] < f.width || 2*(alike[end]-alike[shared]) < own[end]-own[shared] {
		return own
	}
	return alike
}

// sharedSteps returns the last step up to which the run goes as that of Options.Alike does.
func (f *Figure) sharedSteps() (last int) {
	other := f.options.Alike
	if other == nil || other.left != f.left || other.width != f.width {
		return 0
	}
	for ; last < min(f.scale.Last, other.scale.Last); last++ {
		a, b := &f.run.Steps[last+1], &other.run.Steps[last+1]
		if a.At != b.At || a.Kind != b.Kind || a.Lane != b.Lane || a.Reply != b.Reply {
			break
		}
	}
	return last
}

// columnsAfter returns the columns of all steps, given those of the first few. Each beat gets its
// least columns, and the rest is shared out by weight.
func (f *Figure) columnsAfter(given []int) []int {
	first, last := len(given)-1, f.scale.Last
	beats, room := f.scale.Beats(first), f.width-1-given[first]
	var least []int
	story := 0
	for _, near := range []float64{-1, 2, math.Inf(1)} {
		least = space(beats, near)
		if story = needed(beats, least, f.scale.StoryEnd); 5*story <= 4*room || near > 0 && story <= room {
			break
		}
	}
	// What follows the story may run over the edge rather than squeeze it.
	rest := room - story - min(needed(beats, least, last)-story, room/6)
	if story > room && !f.options.Bare {
		rest = story / 4
	}
	total := slicex.Sum(beats, func(b layout.Beat) float64 { return b.Weight })
	columns, weight, taken := slices.Clone(given), 0.0, given[first]
	for i, b := range beats {
		weight, taken = weight+b.Weight, taken+least[i]
		x := taken
		if total > 0 {
			x += int(math.Round(float64(max(rest, 0)) * weight / total))
		}
		if i > 0 {
			columns = f.interpolate(columns, b, x)
		}
		for len(columns) <= b.Last {
			columns = append(columns, x)
		}
	}
	for len(columns) < len(f.run.Steps) {
		columns = append(columns, columns[last])
	}
	return columns
}

// interpolate appends the columns of the steps before a beat in column x, by their times.
func (f *Figure) interpolate(columns []int, b layout.Beat, x int) []int {
	from, since := columns[len(columns)-1], f.run.Steps[len(columns)-1].At
	for _, s := range f.run.Steps[len(columns):b.First] {
		switch s.At {
		case since:
			columns = append(columns, from)
		case b.At:
			columns = append(columns, x)
		default:
			columns = append(columns, from+int(float64(x-from)*(s.At-since)/(b.At-since)))
		}
	}
	return columns
}

// space returns the least columns before each beat: one, and two between the moves of a line.
// A minor beat needs none if it is at most near ms from a neighbour.
func space(beats []layout.Beat, near float64) []int {
	var moved [16]int // by line: the column of its last move, plus 2
	least, column := make([]int, len(beats)), 0
	for i := 1; i < len(beats); i++ {
		b, before := &beats[i], &beats[i-1]
		least[i] = 1
		if b.At-before.At <= near && (b.Rank < layout.Major || before.Rank < layout.Major && least[i-1] > 0) {
			least[i] = 0
		}
		for line := range moved {
			if before.Moves&(1<<line) != 0 {
				moved[line] = column + 2
			}
			if b.Moves&(1<<line) != 0 {
				least[i] = max(least[i], moved[line]-column)
			}
		}
		column += least[i]
	}
	return least
}

// needed returns the columns that the beats up to a step need at least.
func needed(beats []layout.Beat, least []int, step int) (columns int) {
	for i, b := range beats {
		if b.First <= step {
			columns += least[i]
		}
	}
	return columns
}
