package cli

import (
	"cmp"
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/lockstep-sim/lockstep/base/shell"
	"github.com/lockstep-sim/lockstep/internal/cli/transcript"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/tui"
)

const playLong = `Step through a lesson, or a scenario of your own, in the terminal.

The beginning of an ID is enough if it is unique. The player runs a scenario
file again whenever you save it. It also opens recorded runs (.json){{, such as
those saved by package breaktest}}.

{{--if adds a fault, written as in a scenario file, and --set changes a
parameter. }}--at opens the last step up to a time; 102ms#2 means the second step
at 102ms.{{ In the player, y copies the command for what you see.}}

--variant also takes a part of a lesson's route: move is the attack, mend the
choice of a patch, and rematch the attack on the fix.

--plain prints the lesson's route and its explanation, for screen readers and
pipes. It includes the code, the patches and their results.{{

With -- COMMAND, one variant runs on the lock behind a driver, as in lockstep
run, and opens as a recorded run.}}`

const playExample = `  lockstep play redis/02
  lockstep play redis/02 --variant compare-and-delete --at 102ms{{ \
      --if 'pause A at 102ms for 300ms'}}
  lockstep play redis/02 --plain --lang zh{{
  lockstep play incidents/unlock-before-commit}}
  lockstep play mine.scn{{
  lockstep play redis/05 --variant watchdog-crash -- python3 driver.py}}`

func (a *app) playCommand() *cobra.Command {
	var m momentFlags
	var plain bool
	cmd := &cobra.Command{
		Use:               "play ID|FILE [flags]{{ [-- COMMAND...]}}",
		Short:             "Step through a lesson, or a scenario of your own",
		Long:              playLong,
		Example:           playExample,
		Args:              oneScenario,
		ValidArgsFunction: completeScenario,
	}
	m.add(cmd)
	cmd.Flags().BoolVar(&plain, "plain", false, "print plain text instead of opening the player")
	screen, d := addScreenFlags(cmd), added.AddDriver(a, cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		opts := a.screenOptions(screen)
		switch r := (runRequest{driver: d, moment: &m, lang: a.lang}); {
		case plain:
			return a.printLesson(cmd.Context(), args[0], r)
		case r.onDriver():
			return d.Play(cmd.Context(), args[0], r, opts)
		}
		return a.play(cmd.Context(), args[0], &m, opts)
	}
	return cmd
}

// play opens the player. It checks the names first, so that mistakes appear on the
// command line.
func (a *app) play(ctx context.Context, name string, m *momentFlags, opts tui.Options) error {
	m.puzzleLang = a.lang
	find := findSubject
	if namesRun(name, m) {
		find = findDuelRun
	}
	s, err := find(name, m)
	if err != nil {
		return err
	}
	if err := added.Scenarios.CheckServer(ctx, s.ID); err != nil {
		return err
	}
	if !a.terminal() {
		return fmt.Errorf("the player needs a terminal: lockstep play %s --plain tells the same as text", shell.Path(name))
	}
	if err := a.prepare(ctx, s, m); err != nil {
		return err
	}
	opts.Lesson, opts.Variant, opts.At = s.ID, m.variant, m.at // without a variant, the route decides
	if !s.setup.Change.IsZero() {
		opts.Changes = &s.setup.Change
	}
	return a.showSession(ctx, s.Source, opts)
}

// printLesson prints a lesson as text, with one variant or all of them.
func (a *app) printLesson(ctx context.Context, name string, r runRequest) error {
	if r.onDriver() { // the lesson's text is about the replaced lock
		return a.printRuns(ctx, name, r, func(_ *script.Scenario, results []*runner.Result) error {
			return transcript.WriteAll(a.out, results, textOptions(r.lang, r.moment.at))
		})
	}
	return promptly(ctx, func() error {
		if namesRun(name, r.moment) {
			return a.printRoundRun(ctx, name, r)
		}
		s, err := findSubject(name, r.moment)
		switch {
		case err != nil:
			return err
		case s.recorded != nil:
			return a.writeRecording(s, r.moment, r.lang)
		case s.write != nil:
			return s.write(a.out, r.lang)
		case s.isPhase:
			return a.printPhase(ctx, s, r.lang)
		}
		return a.printScenario(ctx, s.Scenario, r)
	})
}

// printScenario runs a scenario, and prints the runs with its lesson's text. It fails if they are not as expected.
func (a *app) printScenario(ctx context.Context, sc *script.Scenario, r runRequest) error {
	results, err := a.runVariants(ctx, sc, r.moment, r.seed)
	if err != nil {
		return err
	}
	if text := added.Scenarios.Introduction(sc.ID, r.lang); text != "" {
		if err := a.printf("%s\n\n", text); err != nil {
			return err
		}
	}
	lesson, err := lessonOf(sc, r.lang)
	if err != nil {
		return err
	}
	opts := textOptions(r.lang, r.moment.at)
	opts.Lesson, opts.Content = lesson, builtIn()
	return cmp.Or(transcript.WriteLesson(ctx, a.out, results, opts), verdict(sc, results))
}
