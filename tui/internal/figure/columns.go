package figure

import (
	"math"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
)

// layOutColumns returns the column of each step.
func (f *Figure) layOutColumns() []int {
	own := f.columnsAfter([]int{0})
	shared := f.sharedSteps()
	if shared == 0 {
		return own
	}
	alike, end := f.columnsAfter(f.options.Alike.columns[:shared+1]), max(f.storyEnd(), shared)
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
	for ; last < min(f.lastStep(), other.lastStep()); last++ {
		a, b := &f.run.Steps[last+1], &other.run.Steps[last+1]
		if a.At != b.At || a.Kind != b.Kind || a.Lane != b.Lane || a.Reply != b.Reply {
			break
		}
	}
	return last
}

// lastStep returns the last step that the axis is laid out for.
func (f *Figure) lastStep() int {
	if f.options.Bare {
		return max(0, min(f.options.Until, len(f.run.Steps)-1))
	}
	return len(f.run.Steps) - 1
}

// narrated reports whether an author has marked where the run's story ends.
func (f *Figure) narrated() bool {
	n := len(f.run.Stops)
	return n > 0 && len(f.run.Stops[n-1].Marks) > 0 && !f.options.Bare && !f.run.Changed
}

// storyEnd returns the last stop of a narrated run, and else the last step.
func (f *Figure) storyEnd() int {
	if f.narrated() {
		return f.run.Stops[len(f.run.Stops)-1].Step
	}
	return f.lastStep()
}

// columnsAfter returns the columns of all steps, given those of the first few.
func (f *Figure) columnsAfter(given []int) []int {
	first, last := len(given)-1, f.lastStep()
	beats, room := f.beats(first, last), f.width-1-given[first]
	story := 0
	for _, near := range []float64{-1, 2, math.Inf(1)} {
		space(beats, near)
		if story = needed(beats, f.storyEnd()); 5*story <= 4*room || near > 0 && story <= room {
			break
		}
	}
	// What follows the story may run over the edge rather than squeeze it.
	rest := room - story - min(needed(beats, last)-story, room/6)
	if story > room && !f.options.Bare {
		rest = story / 4
	}
	weights, total := f.weigh(beats)
	columns, sum, least := slices.Clone(given), 0.0, 0
	for i, b := range beats {
		sum, least = sum+weights[i], least+b.least
		x := given[first] + least
		if total > 0 {
			x += int(math.Round(float64(max(rest, 0)) * sum / total))
		}
		if i > 0 {
			columns = f.interpolate(columns, b, x)
		}
		for len(columns) <= b.last {
			columns = append(columns, x)
		}
	}
	for len(columns) < len(f.run.Steps) {
		columns = append(columns, columns[last])
	}
	return columns
}

// interpolate appends the columns of the steps before a beat in column x, by their times.
func (f *Figure) interpolate(columns []int, b beat, x int) []int {
	from, since := columns[len(columns)-1], f.run.Steps[len(columns)-1].At
	for _, s := range f.run.Steps[len(columns):b.first] {
		switch s.At {
		case since:
			columns = append(columns, from)
		case b.at:
			columns = append(columns, x)
		default:
			columns = append(columns, from+int(float64(x-from)*(s.At-since)/(b.at-since)))
		}
	}
	return columns
}

// weigh returns each beat's claim to the spare columns before it, and their sum.
func (f *Figure) weigh(beats []beat) (weights []float64, total float64) {
	run, end := f.run, f.storyEnd()
	rows := run.Subject == timeline.SubjectRows
	brief := run.Steps[end].At < 50 // milliseconds matter
	wide := rows || run.Home != scene.None && run.Lanes[run.Home].Role == scene.RoleFree
	firstFailure, point := f.turningPoints()
	weights = make([]float64, len(beats))
	for i := 1; i < len(beats); i++ {
		b, gap := beats[i], beats[i].at-beats[i-1].at
		w := math.Log10(1 + min(gap, 60_000)/4)
		switch {
		case rows:
			w = min(w, 0.6) // a long wait must leave room for the statements that lead to it
		case gap <= 2 && !brief:
			w /= 20
		}
		if b.stop || beats[i-1].stop {
			w *= 1.5
		}
		switch {
		case b.first > end:
			w *= 0.05
		case b.first > point:
			w *= 0.2
		case wide && b.first <= firstFailure:
			w *= 2.2
		}
		weights[i], total = w, total+w
	}
	return weights, total
}

// turningPoints returns the step of the first broken rule, or 0, and that of the last answer
// or newly broken rule. A run with neither has its point at its end.
func (f *Figure) turningPoints() (firstFailure, point int) {
	broken := map[string]bool{}
	for i, v := range f.run.Violations {
		if i == 0 {
			firstFailure = v.Step
		}
		if !broken[v.Invariant] {
			broken[v.Invariant], point = true, v.Step
		}
	}
	for _, q := range f.run.Questions {
		point = max(point, q.AnswerStep)
	}
	if point == 0 || !f.narrated() {
		point = f.lastStep()
	}
	return firstFailure, point
}
