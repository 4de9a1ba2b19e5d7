package scenarios

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/schedule"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// PuzzleLines reports each variant's win, or that it has none, and where the puzzle has run.
// A win is no failure, unless [Fallen] names it.
func PuzzleLines(sc *script.Scenario, s *schedule.Solution) (lines []string) {
	for _, v := range s.Variants {
		lines = append(lines, v.VerdictLines()...)
	}
	return append(lines, s.ScopeLines(sc)...)
}

// Fallen returns, for each variant on the file's "puzzle holds" line that has a win, lines that show that win.
func Fallen(sc *script.Scenario, s *schedule.Solution) (failures [][]string) {
	holds := sc.PuzzleLine(script.PuzzleHolds)
	for i, v := range s.Variants {
		if v.Win == "" || !slices.Contains(sc.PuzzleSetting(script.PuzzleHolds), v.Variant) {
			continue
		}
		lines := []string{fmt.Sprintf("%s, line %d: it must hold against every order, but this one breaks %s:",
			v.Variant, holds.Key.Pos.Line, strings.Join(v.Rules, " and "))}
		for n, move := range s.Tell(i, v.Win) {
			lines = append(lines, fmt.Sprintf("  %c  %s", v.Win[n], move.En))
		}
		failures = append(failures, lines)
	}
	return failures
}
