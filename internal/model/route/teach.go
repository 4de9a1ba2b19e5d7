package route

import "slices"

// Untaught is the step of a sign that has to wait for another run.
const Untaught = -1

// Teach returns the step at which to explain each of the signs that a reader has not seen, given
// the steps at which they first appear and those of the halts, both in order. No step gets two
// signs. A sign gets a stop of its own if another one would appear before the next halt, and else the next
// halt that is free. The page's teach.js does the same.
func Teach(firsts, halts []int) []int {
	steps := make([]int, len(firsts))
	for i, first := range firsts {
		first = max(first, halts[0])
		next, _ := slices.BinarySearch(halts, first)
		options := halts[next:]
		if next < len(halts) && i+1 < len(firsts) && firsts[i+1] <= halts[next] {
			options = slices.Concat([]int{first}, options)
		}
		steps[i] = Untaught
		if free := slices.IndexFunc(options, func(step int) bool { return !slices.Contains(steps[:i], step) }); free >= 0 {
			steps[i] = options[free]
		}
	}
	return steps
}
