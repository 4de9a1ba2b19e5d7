package scenarios

import (
	"fmt"
	"slices"

	"github.com/lockstep-sim/lockstep/scenarios/internal/outcome"
	"github.com/lockstep-sim/lockstep/sim/runner"
)

// Notice is a harmless difference between a scenario file and its replay.
type Notice struct {
	Variant string
	Line    int // in the scenario file
	Text    string
}

// String returns "VARIANT, line N: TEXT".
func (n Notice) String() string { return fmt.Sprintf("%s, line %d: %s", n.Variant, n.Line, n.Text) }

// compareTrace compares a run with its recorded trace, if the file has one. A
// different outcome is a failure; any other difference is a notice.
func (r *Report) compareTrace(res *runner.Result) {
	g := r.Scenario.Golden(res.Variant)
	if g == nil {
		return
	}
	now := runner.Golden(res.Trace)
	if slices.Equal(g.Lines, now) {
		return
	}
	top := g.Variant.Pos.Line + 2 // below the directive and the fence
	differences := outcome.Compare(r.Scenario, res.Variant, g.Lines, now)
	for _, d := range differences {
		r.Failures = append(r.Failures, Failure{res.Variant, top + d.Line, d.Subject + " = " + d.Value + " as recorded", d.Now})
	}
	if len(differences) == 0 {
		i := 0
		for lineOf(g.Lines, i) == lineOf(now, i) {
			i++
		}
		text := fmt.Sprintf("same outcome, but the trace differs: recorded %s, now %s", lineOf(g.Lines, i), lineOf(now, i))
		r.Notices = append(r.Notices, Notice{res.Variant, top + i, text})
	}
}

// lineOf returns a line of a trace, quoted, or "the end" after the last one.
func lineOf(lines []string, i int) string {
	if i < len(lines) {
		return fmt.Sprintf("%q", lines[i])
	}
	return "the end of the trace"
}
