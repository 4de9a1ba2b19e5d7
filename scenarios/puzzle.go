package scenarios

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/schedule"
	"github.com/lockstep-sim/lockstep/sim/schedule/puzzle"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// PuzzleLines reports each variant's win, or that it has none, and where the puzzle has run.
// A win is no failure, unless [Fallen] names it.
func PuzzleLines(sc *script.Scenario, s *schedule.Solution) (lines []string) {
	holds := false
	for i, v := range s.Variants {
		moves := strings.Join(strings.Split(v.Win, ""), " ")
		switch {
		case v.Win == "":
			line := "puzzle: no order of these moves breaks " + v.Variant
			if deadlock := s.Boards[i].Deadlock; !deadlock.IsZero() {
				line += ", but " + deadlock.En
			}
			lines, holds = append(lines, line), true
		case v.BreaksAsWritten:
			lines = append(lines, fmt.Sprintf("puzzle: %s falls to %s", v.Variant, moves))
		default:
			lines = append(lines, fmt.Sprintf("puzzle: %s holds in its own run, but falls to %s", v.Variant, moves))
		}
	}
	keys := make([]string, len(s.Moves))
	for i, m := range s.Moves {
		keys[i] = m.Key + ": " + m.Label.En
	}
	legend := "moves: " + strings.Join(keys, ", ")
	if s.Clients != puzzle.Clients {
		legend += fmt.Sprintf("; A is %s, and B is %s", s.Clients[0], s.Clients[1])
	}
	lines = append(lines, legend)
	if !s.Server.IsZero() {
		lines = append(lines, s.Server.En)
	}
	if s.NotOnServer != nil {
		lines = append(lines, "notice: "+s.NotOnServer.Error())
	}
	if holds {
		lines = append(lines, "not tried: "+schedule.NotTried(sc).En+". lockstep break tries more faults")
	}
	return lines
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
