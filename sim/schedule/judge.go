package schedule

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/inspect"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/schedule/puzzle"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

const extraMoves = puzzle.WaitAlmost + puzzle.FreezeWork

// verdict is what the searches of one variant have found.
type verdict struct {
	sightings
	win   string       // empty if the variant holds
	graph puzzle.Graph // with the usual moves; zero after a quick search
}

// extraKeys returns the keys of the extra moves that the win needs.
func (v verdict) extraKeys() (keys string) {
	for key := range strings.SplitSeq(extraMoves, "") {
		if strings.Contains(v.win, key) {
			keys += key
		}
	}
	return keys
}

// sightings is what the runs of a variant have shown.
type sightings struct {
	orders        inspect.RowOrders // only if a deadlock would break the goal
	deadlock      i18n.Text         // the first; see [puzzle.Board.Deadlock]
	broken        bool              // a run has broken the goal
	needsRealTime trace.Fact        // see [runner.NeedsRealTime]
	hiddenRace    trace.Fact        // see [runner.HidesRace]
	wrote         bool              // a client has committed a change
}

// observer returns a function that adds a run of a board.
func (s *sightings) observer(b *Board) func(*trace.Trace) {
	return func(t *trace.Trace) {
		if slices.Contains(b.Rules, "no-conflict-error") {
			s.orders.Add(t)
		}
		s.broken = s.broken || b.damage(t) != nil
		if e := inspect.First(t, func(e *trace.Event) bool { return runner.NeedsRealTime(e.Fact) }); e != nil {
			s.needsRealTime = e.Fact
		}
		if e := inspect.First(t, func(e *trace.Event) bool { return runner.HidesRace(e.Fact) }); e != nil {
			s.hiddenRace = e.Fact
		}
		s.wrote = s.wrote || inspect.First(t, showsCommit) != nil
		victim := inspect.First(t, func(e *trace.Event) bool { return e.Outcome == trace.OutcomeDeadlock })
		if victim != nil && s.deadlock.IsZero() {
			s.deadlock = textDeadlock.With(victim.Actor, victim.Act().Verb)
		}
	}
}

// showsCommit reports whether an event shows a change to a row or to the value of a rule. That need not be a statement's event:
// the rows of a locked table show only once its lock has ended.
func showsCommit(e *trace.Event) bool {
	isData := func(c trace.KeyChange) bool { return c.Use == trace.ObjectData || c.Use == trace.ObjectRule }
	return e.Fact.ID() != "initial-rows" && slices.ContainsFunc(e.Changes, isData)
}

// judge searches a board with the usual moves. If they find no win, it tries the extra ones, and then random times.
// A quick search begins with the extra moves.
func (s solving) judge(ctx context.Context, v SolvedVariant) (found verdict, err error) {
	var last *search
	if !s.quick {
		last = s.newSearch(v.Board)
		last.observe = found.observer(v.Board)
		found.graph, err = last.runForGraph(ctx)
	}
	if s.quick || err == nil && last.win == nil && v.waits {
		last = s.newSearch(v.with(extraMoves))
		last.mode, last.observe = shortestWin, found.observer(v.Board)
		if s.quick {
			last.mode = anyWin
		}
		err = last.run(ctx)
	}
	switch {
	case err != nil:
		err = cannotRun(ctx, s.sc, v.Board, err)
	case last.win == nil:
		err = s.checkNoWin(ctx, v, last.longestTimer(), &found.sightings)
	case last.win.moves == "":
		err = s.refuse(v, "variant %s breaks %s before the first move: begin each client with a step that is not work")
	default:
		found.win = last.win.moves
	}
	if s.broken != nil && (found.broken || v.BreaksAsWritten) {
		s.broken[v.Variant] = true
	}
	return found, err
}

// unsureError is the refusal of a variant that could wrongly seem to hold.
type unsureError struct{ error }

func (e unsureError) Unwrap() error { return e.error }

// OtherSearchMayPass reports whether it is safe to try [Solver.Verdicts] after an error of [Solver.Solve], or the other
// way round. The two can meet different limits. But if a variant could wrongly seem to hold, the reason can depend on
// chance on a real server, and a second search could miss it.
func OtherSearchMayPass(ctx context.Context, err error) bool {
	_, unsure := errors.AsType[unsureError](err)
	return err != nil && !unsure && !isFatal(ctx, err)
}

// refuse returns a refusal at a variant. The first two operands of its format are that variant and the goal.
func (s solving) refuse(v SolvedVariant, format string, args ...any) error {
	return unsureError{refusal(s.sc, s.sc.Variant(v.Variant).Name.Pos, format, append([]any{v.Variant, v.goal()}, args...)...)}
}

// checkNoWin refuses a board without a win if it would wrongly seem to hold.
func (s solving) checkNoWin(ctx context.Context, v SolvedVariant, longest time.Duration, seen *sightings) error {
	const apart = "keep it in a file without puzzle lines"
	switch more := nextMoves[s.sc.PuzzleSetting(script.PuzzleMoves)[0]]; {
	case v.BreaksAsWritten && more != "":
		return s.refuse(v, `variant %s breaks %s as written, but no order of the puzzle's moves does: try "puzzle moves: %s"`, more)
	case v.BreaksAsWritten:
		return s.refuse(v, "variant %s breaks %s as written, but no order of the puzzle's moves does: "+
			"its story needs something that no move offers, so "+apart)
	case v.freezes && v.isHeldByConnection():
		// It outlasts any one freeze, but its holder gives it up if a ping comes late, and a second freeze then does harm.
		return s.refuse(v, "the lock of variant %s lets go by itself after a pause inside one of its pings, which no move causes, so "+
			`%s could wrongly seem to hold: write "puzzle moves: slow", and try pauses with lockstep break`)
	}
	if err := s.checkClock(ctx, v, seen); err != nil {
		return err
	}
	if seen.hiddenRace.ID() != "" {
		return s.refuse(v, "variant %s could wrongly seem to keep %s: %v. Put that statement between BEGIN and COMMIT",
			seen.hiddenRace.Args()[0])
	}
	file, err := v.tryTimes(ctx, 1, longest, seen.observer(v.Board))
	if err != nil {
		return cannotRun(ctx, s.sc, v.Board, err)
	}
	if file != "" {
		return s.refuse(v, "no order of the puzzle's moves makes variant %s break %s, but the times below do. "+
			"Fix the variant, or "+apart+". To see that run, save it and open it with lockstep play:\n\n%s", strings.TrimSpace(file))
	}
	if pair, found := seen.orders.Clash(); found {
		return s.refuse(v, "variant %s could wrongly seem to keep %s: a server locks the rows of a statement one by one, and a move all "+
			"at once, so no order shows whether %s and %s deadlock. Lock one row in each statement, or give both the same ORDER BY on a key",
			pair[0].Text, pair[1].Text)
	}
	if v.tape != nil && !seen.wrote && s.aimsAtOwnRule(v) {
		return s.refuse(v, "variant %s keeps %s only because it never commits a change, in any order. Look for a write that fails "+
			"or is skipped, or for a missing COMMIT, with lockstep run --variant %[1]s")
	}
	return nil
}

// aimsAtOwnRule reports whether a variant's goal is one of the file's rules about its tables.
func (s solving) aimsAtOwnRule(v SolvedVariant) bool {
	return slices.ContainsFunc(s.sc.Rules, func(r script.Rule) bool { return slices.Contains(v.Rules, r.Name.Text) })
}

// FixedTimes is the advice for a file whose result may depend on a real server's clock.
const FixedTimes = "If your race does not need the clock, write fixed times in place of now(): in each comparison, " +
	"and wherever a column that is compared, sorted or unique gets its value"

// checkClock refuses a board without a win that depends on a real server's clock, which no move advances.
func (s solving) checkClock(ctx context.Context, v SolvedVariant, seen *sightings) error {
	if seen.needsRealTime.ID() != "" {
		return s.refuse(v, "variant %s could wrongly seem to keep %s, because it compares times, sorts rounded ones, "+
			"has one in a key, or sets a timer: %v. %s", seen.needsRealTime.Args()[0], FixedTimes)
	}
	if v.tape == nil {
		return nil
	}
	slower := s.newSearch(v.with(extraMoves))
	slower.tape = v.tape.InOtherSeconds()
	if slower.tape == nil {
		return nil
	}
	slower.mode, slower.observe = shortestWin, seen.observer(v.Board)
	if err := slower.run(ctx); err != nil {
		return cannotRun(ctx, s.sc, v.Board, err)
	}
	if slower.win != nil {
		return s.refuse(v, "variant %s keeps %s only while NOW() stays within one second. If its statements come a second apart, "+
			"the moves %q break it", slower.win.moves)
	}
	return nil
}

var nextMoves = map[string]string{
	script.MovesOrder: script.MovesSlow, script.MovesSlow: script.MovesFreeze, script.MovesFreeze: script.MovesCrash,
}
