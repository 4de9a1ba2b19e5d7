package schedule

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/schedule/puzzle"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// VerdictLines returns the lines that report the variant's win, or that it has none.
func (v SolvedVariant) VerdictLines() []string {
	moves := strings.Join(strings.Split(v.Win, ""), " ")
	switch {
	case v.Win != "" && v.BreaksAsWritten:
		return []string{fmt.Sprintf("puzzle: %s falls to %s", v.Variant, moves)}
	case v.Win != "":
		return []string{fmt.Sprintf("puzzle: %s holds in its own run, but falls to %s", v.Variant, moves)}
	}
	lines := []string{"puzzle: no order of these moves breaks " + v.Variant + v.Level.En}
	if !v.Deadlock.IsZero() {
		lines[0] += ", but " + v.Deadlock.En
	}
	for _, caveat := range v.Caveats {
		lines = append(lines, "  "+caveat.En)
	}
	return lines
}

// ScopeLines returns the lines that follow the verdicts: what the moves mean, where the puzzle has run, and what it
// leaves out.
func (s *Solution) ScopeLines(sc *script.Scenario) []string {
	keys := make([]string, len(s.Moves))
	for i, m := range s.Moves {
		keys[i] = m.Key + ": " + m.Label.En
	}
	lines := []string{"moves: " + strings.Join(keys, ", ")}
	if s.Clients != puzzle.Clients {
		lines[0] += fmt.Sprintf("; A is %s, and B is %s", s.Clients[0], s.Clients[1])
	}
	if !s.Server.IsZero() {
		lines = append(lines, s.Server.En)
	}
	for _, word := range s.Obstacles {
		lines = append(lines, fmt.Sprintf(`notice: because of "%s", the search has tried every order separately, which takes longer`, word))
	}
	if s.NotOnServer != nil {
		lines = append(lines, "notice: "+s.NotOnServer.Error())
	}
	if slices.ContainsFunc(s.Variants, func(v SolvedVariant) bool { return v.Win == "" }) {
		lines = append(lines, "not tried: "+NotTried(sc).En+". lockstep break tries more faults")
	}
	return lines
}
