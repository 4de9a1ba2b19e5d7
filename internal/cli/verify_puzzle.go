package cli

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/web/runpage"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/explain"
	"github.com/lockstep-sim/lockstep/sim/inspect"
	"github.com/lockstep-sim/lockstep/sim/schedule"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// verdictPrinter prints the verdicts on a puzzle's variants while the search goes on.
type verdictPrinter struct {
	*verification
	name string
	// hasWin has the variants that it has printed. A second search of the file prints only what it finds differently.
	hasWin map[string]bool
	err    error // the first of printing, or of replaying a win
}

// searchPuzzle is like [App.judgePuzzle], and prints each verdict once it is known.
func (v *verification) searchPuzzle(ctx context.Context, name string, sc *script.Scenario) (*schedule.Solution, []string, error) {
	p := &verdictPrinter{verification: v, name: name, hasWin: map[string]bool{}}
	solution, notices, err := v.judgePuzzle(ctx, sc, func(variant schedule.SolvedVariant) { p.print(ctx, variant) })
	if err != nil {
		return nil, nil, err
	}
	for _, variant := range solution.Variants {
		p.print(ctx, variant)
	}
	return solution, notices, cmp.Or(p.err, v.printDetails(solution.ScopeLines(sc)))
}

func (p *verdictPrinter) print(ctx context.Context, v schedule.SolvedVariant) {
	if hadWin, printed := p.hasWin[v.Variant]; printed && hadWin == (v.Win != "") {
		return
	}
	p.Progress("")
	if len(p.hasWin) == 0 {
		p.err = cmp.Or(p.err, p.report("search", p.name))
	}
	p.hasWin[v.Variant] = v.Win != ""
	cause, err := causeLines(ctx, v)
	p.err = cmp.Or(p.err, errors.Join(err, p.printDetails(append(v.VerdictLines(), cause...))))
}

// causeLines says why a variant's win breaks the rule, or only how if the run shows no cause. It is nil without a win.
func causeLines(ctx context.Context, v schedule.SolvedVariant) ([]string, error) {
	if v.Win == "" {
		return nil, nil
	}
	win, err := v.Board.Win(ctx, v.Win)
	if err != nil {
		return nil, err
	}
	run, step := win.Damage()
	cause := strings.TrimSpace(runpage.PlainText(explain.Cause(inspect.CauseOf(run, step)).En))
	return []string{"  " + cmp.Or(cause, script.Printable(run.Event(step).Violations[0].Reason))}, nil
}
