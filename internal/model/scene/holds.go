package scene

import (
	"maps"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
)

// nameHolds fills [Lane.Holds] from the finished lines.
func (b *builder) nameHolds() {
	var locks [][]strand // in the order of their first lines
	for strands := range maps.Values(b.strands) {
		if len(strands) > 0 {
			locks = append(locks, strands)
		}
	}
	if len(locks) < 2 {
		return
	}
	slices.SortFunc(locks, func(x, y []strand) int { return x[0].line - y[0].line })
	var steps []int
	for _, line := range b.Lines {
		for _, change := range line.Lane {
			steps = append(steps, change.Step)
		}
	}
	slices.Sort(steps)
	for _, step := range slices.Compact(steps) {
		for lane := range b.Lanes {
			var names []i18n.Text
			for _, strands := range locks {
				if lane != b.Home && slices.ContainsFunc(strands, func(s strand) bool { return b.Lines[s.line].Lane.At(step) == lane }) {
					names = append(names, b.Lines[strands[0].line].Name)
				}
			}
			b.Lanes[lane].Holds.Set(step, some(names))
		}
	}
}
