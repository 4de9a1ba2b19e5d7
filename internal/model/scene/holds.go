package scene

import (
	"maps"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
)

// nameHolds fills [Lane.Holds] from the finished lines.
func (b *builder) nameHolds() {
	locks := slices.DeleteFunc(slices.Collect(maps.Values(b.strands)), func(s []strand) bool { return len(s) == 0 })
	if len(locks) < 2 {
		return
	}
	slices.SortFunc(locks, func(x, y []strand) int { return x[0].line - y[0].line }) // by their first lines
	for step := range b.Steps {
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
