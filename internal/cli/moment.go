package cli

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/moment"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// momentFlags name a variant, a change to it, and a moment of the resulting run.
type momentFlags struct {
	variant, at string
	faults      []string
	set         settings
	puzzleLang  i18n.Lang // of an incident's puzzle; empty for English
}

// add gives a command the flags --variant, --at and, with the extras, --if and --set.
func (m *momentFlags) add(cmd *cobra.Command) {
	m.set = settings{}
	cmd.Flags().StringVar(&m.variant, "variant", "", "`NAME` of the variant to begin with (default: the first)")
	cmd.Flags().StringVar(&m.at, "at", "", "`MOMENT` to go to: a time such as 102ms, or a mark")
	completeFunc(cmd, "variant", completeVariant)
	completeFunc(cmd, "at", completeMark)
	if !hasExtras {
		return
	}
	cmd.Flags().StringArrayVar(&m.faults, "if", nil, "add a `FAULT`, such as 'crash A at 1s' (repeatable)")
	cmd.Flags().Func("set", "change a parameter: `NAME=VALUE` (repeatable)", m.set.add)
	completeFunc(cmd, "if", cobra.NoFileCompletions)
	completeFunc(cmd, "set", completeSetting)
}

// given reports whether any of the flags has a value.
func (m *momentFlags) given() bool { return m.variant != "" || m.at != "" || !m.change().IsZero() }

func (m *momentFlags) change() catalog.Change {
	change := catalog.Change{If: m.faults}
	for _, name := range slices.Sorted(maps.Keys(m.set)) {
		change.Set = append(change.Set, name+"="+m.set[name])
	}
	return change
}

// setup checks the flags against a scenario, without running it.
func (m *momentFlags) setup(sc *script.Scenario) (catalog.Setup, error) {
	s := catalog.Setup{Lesson: sc.ID, Variant: m.variant, Change: m.change()}
	variant := cmp.Or(m.variant, sc.Variants[0].Name.Text)
	if err := (runner.Settings{Scenario: sc, Variant: variant, Params: m.set}).CheckFlags(); err != nil {
		return s, err
	}
	if err := added.WhatIf.Check(sc, variant, s.Change); err != nil {
		return s, err
	}
	return s, m.checkAtIn(sc, variant, !s.Change.IsZero())
}

// checkAtIn checks --at against a variant's marks. A change can take away a mark at an instant, so for a
// changed run m.at becomes that instant. A mark after a step stays.
func (m *momentFlags) checkAtIn(sc *script.Scenario, variant string, changed bool) error {
	marks := m.marks(sc, variant)
	i := slices.IndexFunc(marks, func(mark trace.Mark) bool { return mark.Name == m.at })
	followsStep := slices.ContainsFunc(sc.StepMarks(), func(mark script.Mark) bool { return mark.Name.Text == m.at })
	if i >= 0 && changed && !followsStep {
		m.at = trace.Instant(marks[i].At)
	}
	return m.checkAt(trace.New(trace.Header{}, nil, marks))
}

func (m *momentFlags) checkAt(run *trace.Trace) error {
	if _, _, err := moment.Find(run, m.at); err != nil {
		return fmt.Errorf("--at: %w", err)
	}
	return nil
}

// marks returns the names and times of a variant's marks.
func (m *momentFlags) marks(sc *script.Scenario, variant string) (out []trace.Mark) {
	params := sc.ParamsWith(sc.Variant(variant), m.set)
	for _, mark := range sc.Marks {
		at := script.MaxTime // the end of the run
		if mark.At != nil {
			at, _ = script.ParseDuration(cmp.Or(params[strings.TrimPrefix(mark.At.Text, "$")], mark.At.Text))
		}
		if len(mark.When) == 0 || slices.ContainsFunc(mark.When, func(w script.Word) bool { return w.Text == variant }) {
			out = append(out, trace.Mark{Name: mark.Name.Text, At: int64(at)})
		}
	}
	return out
}

// completeMark offers the marks of the scenario that is the argument.
func completeMark(_ *cobra.Command, args []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
	var out []cobra.Completion
	if sc, ok := argument(args); ok {
		for _, m := range sc.Marks {
			if !slices.Contains(out, m.Name.Text) {
				out = append(out, m.Name.Text)
			}
		}
	}
	return out, cobra.ShellCompDirectiveNoFileComp
}
