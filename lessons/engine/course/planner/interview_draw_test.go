package planner

import (
	"slices"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
)

func TestInterview_seniorTasksVary(t *testing.T) {
	const seeds, mostOfOnePair = 1000, 420
	senior, _ := Source("senior", Interviews(), i18n.English)
	pairs := map[[2]string]int{}
	for seed := range uint64(seeds) {
		names := drawnNames(t, senior, seed)[:2]
		slices.Sort(names)
		pairs[[2]string(names)]++
	}
	for pair, n := range pairs {
		if n > mostOfOnePair {
			t.Errorf("%d of %d seeds draw %q", n, seeds, pair)
		}
	}
}
