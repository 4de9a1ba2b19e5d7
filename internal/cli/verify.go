package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/shell"
	"github.com/lockstep-sim/lockstep/internal/course/library"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
)

const verifyLong = `Replay scenarios and check each variant against its expectations and, if there
is one, its recorded trace.

A variant fails if its outcome differs from the trace: a step's result, the
order of holders, the broken invariants or the last owner. Differences in
wording, times or requests only produce a notice.

Without a PATH, verify replays the built-in lessons. For a folder, it replays
every .scn file below it. --update records new traces and formats the files,
but skips any file with a failing expectation.`

func (a *app) verifyCommand() *cobra.Command {
	var update bool
	cmd := &cobra.Command{
		Use:               "verify [PATH…]",
		Short:             "Replay scenarios and check their expectations",
		Long:              verifyLong,
		Example:           "  lockstep verify\n  lockstep verify redis/02 mine.scn\n  lockstep verify --update scenarios/",
		Args:              refuseAddresses,
		ValidArgsFunction: completeScenarios,
	}
	cmd.Flags().BoolVar(&update, "update", false, "record new traces in the files")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		targets, problems, err := targets(args, update)
		if err != nil {
			return err
		}
		v := &verification{app: a, update: update, unreadable: len(problems)}
		for _, p := range problems {
			v.complain(p)
		}
		if len(targets) == 0 {
			return errReported
		}
		for _, name := range targets {
			if err := v.verify(cmd.Context(), name); err != nil {
				return err
			}
		}
		return v.finish()
	}
	return interruptible(cmd)
}

// targets expands the arguments to IDs and files. Unreadable paths are returned as problems
// and do not stop the others.
func targets(args []string, update bool) (out []string, problems []error, err error) {
	if update && len(args) == 0 {
		return nil, nil, errors.New("--update needs files or folders: the embedded scenarios cannot be rewritten")
	}
	for _, arg := range args {
		if !scenarios.IsFile(arg) {
			id, err := library.Resolve(arg)
			if err != nil {
				return nil, nil, fmt.Errorf("no such file or folder, and %w", err)
			}
			if update {
				return nil, nil, fmt.Errorf("--update needs files or folders: %s is embedded and cannot be rewritten", id)
			}
			out = append(out, id)
			continue
		}
		files, unreadable := scenarios.Files(arg)
		problems = append(problems, unreadable...)
		out = append(out, files...)
	}
	if len(args) == 0 {
		out = scenarios.List()
	}
	return out, problems, nil
}

// verification tallies the results.
type verification struct {
	*app
	update              bool
	scenarios, variants int
	failed              int // scenarios
	failedVariants      int // of those
	invalid, unreadable int // scenarios, and paths
}

// verify replays and reports one scenario. A faulty scenario does not stop the
// command.
func (v *verification) verify(ctx context.Context, name string) error {
	report, err := v.replay(ctx, name)
	v.scenarios++
	if err != nil {
		return v.unusable(ctx, name, err)
	}
	v.variants += len(report.Results)
	word, changed := "ok", false
	if v.update {
		changed, err = report.Update(name)
	}
	switch {
	case errors.Is(err, scenarios.ErrFailing), !v.update && !report.OK():
		word = "FAILED"
	case err != nil:
		return v.unusable(ctx, name, err)
	case changed:
		word = "updated"
	}
	if err := v.report(word, name); err != nil {
		return err
	}
	if word == "FAILED" {
		return v.failures(report, name)
	}
	return v.differences(report, name)
}

// differences prints the harmless differences of a scenario that has passed.
func (v *verification) differences(report *scenarios.Report, name string) error {
	if v.update || !report.Outdated() {
		for _, r := range report.Results {
			noticeEach(v.app, r.StrayMarks)
		}
		return nil
	}
	var lines []string
	for _, n := range report.Notices {
		lines = append(lines, "notice: "+n.String())
	}
	return v.details(lines, report, name)
}

// details prints lines below a result, and the command that records the file again if that is possible.
func (v *verification) details(lines []string, report *scenarios.Report, name string) error {
	if scenarios.IsFile(name) && report.Outdated() {
		lines = append(lines, "to record it again: lockstep verify --update "+shell.Path(name))
	}
	for _, line := range lines {
		if err := v.printf("         %s\n", line); err != nil {
			return err
		}
	}
	return nil
}

// failures prints and counts the failures of a scenario.
func (v *verification) failures(report *scenarios.Report, name string) error {
	var lines []string
	variants := map[string]bool{}
	for _, f := range report.Failures {
		lines = append(lines, f.String(), "  to see it: "+f.Command(name))
		variants[f.Variant] = true
	}
	if v.update {
		lines = append(lines, scenarios.ErrFailing.Error())
	}
	v.failed++
	v.failedVariants += len(variants)
	return v.details(lines, report, name)
}

func (v *verification) replay(ctx context.Context, name string) (*scenarios.Report, error) {
	sc, err := scenarios.Open(name)
	if err != nil {
		return nil, err
	}
	noticeEach(v.app, runner.Doubts(sc, "", runner.Options{}))
	return scenarios.Replay(ctx, sc)
}

// unusable reports a scenario that cannot be replayed or rewritten.
func (v *verification) unusable(ctx context.Context, name string, err error) error {
	if ctx.Err() != nil {
		return err
	}
	v.invalid++
	v.complain(err)
	return v.report("INVALID", name)
}

func (v *verification) report(word string, name string) error {
	return v.printf("%-8s %s\n", word, script.Printable(name))
}

func (v *verification) finish() error {
	if err := v.printf("%s, %s: %s\n", i18n.Plural(v.scenarios, "scenario"), i18n.Plural(v.variants, "variant"), v.outcome()); err != nil {
		return err
	}
	switch {
	case v.invalid+v.unreadable > 0:
		return errReported
	case v.failed > 0:
		return fmt.Errorf("%w: %s", errDiffers, i18n.Plural(v.failed, "scenario"))
	}
	return nil
}

// outcome summarises the failures, or returns "ok".
func (v *verification) outcome() string {
	var out []string
	for _, c := range []struct {
		n         int
		what, are string
	}{{v.failedVariants, "variant", "failed"}, {v.invalid, "scenario", "invalid"}, {v.unreadable, "path", "unreadable"}} {
		if c.n > 0 {
			out = append(out, i18n.Plural(c.n, c.what)+" "+c.are)
		}
	}
	return cmp.Or(strings.Join(out, ", "), "ok")
}
