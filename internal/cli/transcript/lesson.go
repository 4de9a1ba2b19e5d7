package transcript

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons"
	"github.com/lockstep-sim/lockstep/sim/runner"
)

// WriteAll writes several variants with a blank line between them.
func WriteAll(w io.Writer, results []*runner.Result, opts Options) error {
	if err := writeVariants(w, results, opts); err != nil {
		return err
	}
	return writeMeasures(w, results)
}

func writeVariants(w io.Writer, results []*runner.Result, opts Options) error {
	for i, r := range results {
		if i > 0 {
			if _, err := fmt.Fprintln(w); err != nil {
				return err
			}
		}
		if err := Write(w, r, opts); err != nil {
			return err
		}
	}
	return nil
}

// writeMeasures writes a row of measures for each variant, if the scenario has any.
func writeMeasures(w io.Writer, results []*runner.Result) error {
	if len(results) == 0 || len(results[0].Measures) == 0 {
		return nil
	}
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	names := slicex.Map(results[0].Measures, func(m runner.Measured) string { return m.Name })
	fmt.Fprintf(table, "\n\t%s\n", strings.Join(names, "\t"))
	for _, r := range results {
		fmt.Fprintf(table, "%s\t%s\n", r.Variant, strings.Join(slicex.Map(names, r.Measure), "\t"))
	}
	return table.Flush()
}

// WriteLesson writes a lesson from its question to its source, and then the runs. Given all
// variants as they are, it writes those of the lesson's route and then its ending. Without a
// lesson in the options it is [WriteAll].
func WriteLesson(ctx context.Context, w io.Writer, results []*runner.Result, opts Options) error {
	l := opts.Lesson
	if l == nil || len(results) == 0 {
		return WriteAll(w, results, opts)
	}
	body, err := lessons.WithMeasures(l.Body(), results)
	if err != nil {
		return err
	}
	changed := slices.ContainsFunc(results, isChanged)
	if changed {
		caveat := i18n.New("This text describes the run without your change.", "下文讲的是改动之前的运行。")
		body = caveat.In(opts.Lang) + "\n\n" + body
	}
	steps := i18n.New("Step by step", "逐步过程").In(opts.Lang)
	if _, err := fmt.Fprintf(w, "# %s\n\n%s\n\n%s\n\n## %s\n\n", l.Title, l.Question, body, steps); err != nil {
		return err
	}
	opts.explain = true
	shown, others := onRoute(l.ID, results)
	whole := len(shown) > 0 && len(results) == len(results[0].Scenario.Variants) && !changed && opts.At == ""
	if !whole {
		shown = results
	}
	if err := writeVariants(w, shown, opts); err != nil {
		return err
	}
	if !lessons.HasMeasures(l.Body()) { // the lesson has no table of its own
		if err := writeMeasures(w, results); err != nil {
			return err
		}
	}
	if !whole {
		return nil
	}
	return writeEnding(ctx, w, l.ID, others, opts.Lang)
}

// onRoute returns the results of a lesson's route in its order, and the names of the others.
func onRoute(id string, results []*runner.Result) (route []*runner.Result, others []string) {
	names := lessons.RouteOf(id).Variants
	for _, r := range results {
		if slices.Contains(names, r.Variant) {
			route = append(route, r)
		} else {
			others = append(others, r.Variant)
		}
	}
	slices.SortFunc(route, func(a, b *runner.Result) int { return slices.Index(names, a.Variant) - slices.Index(names, b.Variant) })
	return route, others
}
