package duel

import (
	"context"
	"errors"
	"strings"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// inRun precedes the name of a run in an error.
const inRun = " (in the run "

// name returns the run's name in errors.
func (r *run) name() string {
	if moves, isWin := catalog.ParseWinName(r.round); isWin {
		return "of the moves " + moves
	}
	return strings.TrimSuffix(r.round+" at "+r.value, " at ")
}

// errorf returns an error at a path of the file, and names the run.
func (r *run) errorf(path, format string, args ...any) error {
	return r.file.source.Errorf(path, format+inRun+"%s)", append(args, r.name())...)
}

// at gives an error, which may be nil, the line of a path in the file.
func (f *file) at(path string, err error) error {
	if err == nil || errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded) {
		return err
	}
	return f.source.Errorf(path, "%v", err)
}

// located moves the errors of a round's scenario to their lines in the file. The cards have added lines to it.
func (r *run) located(err error, added []string) error {
	spec, path := r.file.Rounds[r.round], "scenario"
	if spec.Scenario != "" {
		path = spec.path + ".scenario"
	}
	mistakes, ok := errors.AsType[script.Errors](err)
	if !ok {
		return r.file.at(spec.path, err)
	}
	var errs []error
	for _, m := range mistakes {
		switch i := m.Pos.Line - 1 - strings.Count(r.file.scenarioOf(r.round), "\n"); {
		case i < 0:
			errs = append(errs, r.file.source.Below(m.Pos.Line).Errorf(path, "%s", m.Msg))
		case i < len(added):
			text, isCondition := strings.CutPrefix(added[i], "expect ")
			if !isCondition {
				_, subject, _ := strings.Cut(text, " = ")
				text = "{" + subject + "}"
			}
			has := func(c card) bool { return strings.Contains(c.If+c.Claims+c.Say.En+c.Say.Zh, text) }
			c := slicex.Find(append(r.cards(), r.said...), has)
			errs = append(errs, r.errorf(c.path, "%s: %s", text, m.Msg))
		default:
			errs = append(errs, r.file.source.Errorf(spec.path, "%s", m.Msg))
		}
	}
	return errors.Join(errs...)
}

// distinct joins errors, and keeps only the first run in which a mistake shows.
func distinct(ctx context.Context, errs ...error) error {
	err := errors.Join(errs...)
	if err == nil {
		return nil
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	seen := map[string]bool{}
	var kept []error
	for line := range strings.SplitSeq(err.Error(), "\n") {
		if mistake, _, _ := strings.Cut(line, inRun); !seen[mistake] {
			seen[mistake], kept = true, append(kept, errors.New(line))
		}
	}
	return errors.Join(kept...)
}
