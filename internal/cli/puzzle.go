package cli

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/library"
	"github.com/lockstep-sim/lockstep/sim/schedule"
	"github.com/lockstep-sim/lockstep/sim/script"
)

var textSolving = i18n.New("Searching the puzzle: %s, %s positions so far. Ctrl-C stops.",
	"正在搜索谜题：%s，已搜索 %s 个局面。按 Ctrl-C 停止。")

// solvingLogGap is the time between two lines of a puzzle's progress where no line can be redrawn.
const solvingLogGap = 5 * time.Second

// solver returns the solver for users' puzzles. The caller erases its line of progress with a.Progress("").
func (a *App) solver() schedule.Solver {
	last := time.Now()
	progress := func(variant string, positions int) {
		text := textSolving.Format(a.Lang, variant, i18n.Count(positions))
		a.Progress(text)
		if !CanRedraw(a.ErrOut) && time.Since(last) >= solvingLogGap {
			fmt.Fprintln(a.ErrOut, "lockstep:", text)
			last = time.Now()
		}
	}
	return schedule.Solver{Cache: schedule.CacheFolder(), Progress: progress}
}

// judgePuzzle searches a file's puzzle, and prepares it as the player and the pages do. If they would refuse it although
// [scenarios.Verify] gets its verdicts, such as when only a variant with a win is too large, it returns those verdicts
// and a notice. For judged, see [schedule.Solver.Judged].
func (a *App) judgePuzzle(
	ctx context.Context, sc *script.Scenario, judged func(schedule.SolvedVariant),
) (_ *schedule.Solution, notices []string, _ error) {
	defer a.Progress("")
	solver, lib := a.solver(), library.New(sc)
	lib.PuzzleCache, solver.Judged = solver.Cache, judged
	solution, refused := lib.Solve(ctx, solver)
	if !schedule.OtherSearchMayPass(ctx, refused) {
		return solution, nil, refused
	}
	solution, err := solver.Verdicts(ctx, sc)
	if schedule.OtherSearchMayPass(ctx, err) { // both have met a limit
		return nil, nil, refused
	}
	if err != nil {
		return nil, nil, err
	}
	return solution, strings.Split("notice: it has verdicts, but nobody can play it: "+refused.Error(), "\n"), nil
}
