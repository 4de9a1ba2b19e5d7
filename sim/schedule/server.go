package schedule

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/realdb"
)

// Context returns a context for running the scenario of one of the board's games. That run then uses the database on
// which the board was searched, and gets the answers that the board shows.
func (b *Board) Context(ctx context.Context) context.Context { return realdb.WithTape(ctx, b.tape) }

var textServer = i18n.New(
	"The SQL ran on %s, with only these few rows, and with almost no real time between the statements. "+
		"Another version or larger tables can lock differently.",
	"SQL 是在 %s 上执行的，表里只有这几行数据，语句之间几乎没有经过真实时间。换一个版本，或者表更大，加锁行为可能不同。")

// onEitherDatabase solves a file on the real database of ctx. It uses the built-in one if ctx has none, or if only
// that can run the puzzle.
func (s solving) onEitherDatabase(ctx context.Context) (*Solution, error) {
	server := realdb.From(ctx)
	if server == nil {
		return s.solve(ctx)
	}
	onServer := s
	onServer.tape, onServer.broken = realdb.NewTape(server), map[string]bool{}
	solution, refused := onServer.solve(ctx)
	if refused == nil {
		solution.Server = textServer.With(server.Product())
		solution.LeftOut = i18n.Join(i18n.New(" ", ""), solution.Server, solution.LeftOut)
		return solution, nil
	}
	if isFatal(ctx, refused) {
		return nil, refused
	}
	s.Judged, onServer.Judged = nil, nil // a win on the server can still overrule these verdicts
	solution, err := s.solve(ctx)
	if err != nil {
		return nil, cmp.Or(context.Cause(ctx), refused)
	}
	for _, v := range solution.Variants {
		if v.Win != "" {
			continue
		}
		if err := onServer.attack(ctx, v.Board); isFatal(ctx, err) {
			return nil, err
		}
		if onServer.broken[v.Variant] {
			return nil, refused
		}
	}
	if mistakes, ok := errors.AsType[script.Errors](refused); ok {
		refused = mistakes[0]
	}
	solution.NotOnServer = fmt.Errorf("the puzzle ran on the built-in database, because it cannot run on %s: %w", server.Product(), refused)
	return solution, nil
}

// isFatal reports whether an error is one of the context or of the server, and not of the file.
func isFatal(ctx context.Context, err error) bool {
	return err != nil && (ctx.Err() != nil || errors.Is(err, realdb.ErrServer))
}

// attack looks for a win on the server, as far as that can run a board, and notes it in s.broken.
func (s solving) attack(ctx context.Context, b *Board) error {
	v, _, err := s.asWritten(ctx, b.with(""))
	if err == nil {
		s.quick = true
		_, err = s.judge(ctx, v)
	}
	return err
}
