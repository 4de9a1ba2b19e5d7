package route

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/layout"
)

// taught lists the kinds of signs that a newcomer is taught. The others come with a label.
var taught = []layout.Kind{
	layout.KindLock, layout.KindBelief, layout.KindMistake, layout.KindOverdue, layout.KindWait, layout.KindRequest,
	layout.KindGauge, layout.KindPath, layout.KindGhost, layout.KindWatch, layout.KindRefusal, layout.KindCrash,
}

// Signs returns the signs of a figure that a newcomer is taught, in the order in which they appear.
func Signs(figure *layout.Figure) []layout.First {
	return slicex.Filter(figure.Firsts(), func(f layout.First) bool { return slices.Contains(taught, f.Kind) })
}

// Untaught is the step of a sign that has to wait for another run.
const Untaught = -1

// Teach returns the step at which to explain each of the signs that a reader has not seen, given
// the steps at which they first appear and the run's halts, both in order. No step gets two
// signs. A sign gets a stop of its own if another one would appear before the next halt, and else the next
// halt that is free. No stop comes between a question and its answer. The page's teach.js does the same.
func Teach(firsts []int, all []Halt) []int {
	steps, halts := make([]int, len(firsts)), slicex.Map(all, func(h Halt) int { return h.Step })
	for i, first := range firsts {
		first = max(first, halts[0])
		next, _ := slices.BinarySearch(halts, first)
		options := halts[next:]
		guessing := next > 0 && all[next-1].Asks != nil
		if !guessing && next < len(halts) && i+1 < len(firsts) && firsts[i+1] <= halts[next] {
			options = slices.Concat([]int{first}, options)
		}
		steps[i] = Untaught
		if free := slices.IndexFunc(options, func(step int) bool { return !slices.Contains(steps[:i], step) }); free >= 0 {
			steps[i] = options[free]
		}
	}
	return steps
}
