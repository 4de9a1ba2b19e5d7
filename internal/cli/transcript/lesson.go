package transcript

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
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

// WriteLesson writes a lesson's text and its runs. Given all variants as they are, it follows the
// lesson's route to its ending. Without a lesson in the options it is [WriteAll].
func WriteLesson(ctx context.Context, w io.Writer, results []*runner.Result, opts Options) error {
	l := opts.Lesson
	if l == nil || len(results) == 0 {
		return WriteAll(w, results, opts)
	}
	body, err := syllabus.WithMeasures(l.Body(), results)
	if err != nil {
		return err
	}
	changed := slices.ContainsFunc(results, isChanged)
	if changed {
		caveat := i18n.New("This text describes the run without your change.", "下文讲的是改动之前的情况。")
		body = caveat.In(opts.Lang) + "\n\n" + body
	}
	opts.explain = true
	t := &lessonText{lib: opts.Content, results: results, opts: opts, body: body}
	fmt.Fprintf(t, "# %s\n\n%s\n\n", l.Title, l.Question)
	if len(results) == len(results[0].Scenario.Variants) && !changed && opts.At == "" {
		err = t.route(ctx)
	} else {
		t.explanation()
		err = errors.Join(writeVariants(t, results, opts), t.measures())
	}
	if err == nil {
		_, err = io.WriteString(w, t.String())
	}
	return err
}

// lessonText collects the Markdown of a lesson.
type lessonText struct {
	strings.Builder
	lib     *catalog.Content
	results []*runner.Result
	opts    Options
	body    string
}

// explanation writes the lesson's text, and the heading of the variants that follow it.
func (t *lessonText) explanation() {
	fmt.Fprintf(t, "%s\n\n## %s\n\n", t.body, i18n.New("Step by step", "详细过程").In(t.opts.Lang))
}

// measures writes the measures, unless the lesson's text has its own table.
func (t *lessonText) measures() error {
	if syllabus.HasMeasures(t.opts.Lesson.Body()) {
		return nil
	}
	return writeMeasures(t, t.results)
}

// route writes the phases and the ending. A duel precedes the lesson's text, which tells its solution.
func (t *lessonText) route(ctx context.Context) error {
	lang := t.opts.Lang
	lesson := catalog.Chapters(t.lib.Chapters(lang)).Find(t.opts.Lesson.ID)
	m, err := t.lib.Activities(ctx, lesson.ID)
	if err != nil {
		return err
	}
	if m == nil {
		m = &catalog.Activities{}
		for _, name := range route.MainVariants(lesson) {
			m.Phases = append(m.Phases, catalog.Phase{Kind: catalog.PhaseVariant, Name: name})
		}
	}
	if route.HasVariants(m.Phases) {
		t.explanation()
		err = errors.Join(t.phases(m), t.measures(), t.ending(ctx, lesson))
	} else {
		err = t.phases(m)
		caveat := i18n.New("The full text follows. Its times are those of the variants that are named after it.",
			"下面完整讲一遍。文中的时间出自末尾列出的方案，可能与上面的演示不同。")
		fmt.Fprintf(t, "%s\n\n%s\n", caveat.In(lang), t.body)
	}
	t.further(lesson, m.Phases)
	return err
}

func (t *lessonText) phases(m *catalog.Activities) (err error) {
	for _, phase := range m.Phases {
		if phase.Kind == catalog.PhaseVariant {
			result := slicex.Find(t.results, func(r *runner.Result) bool { return r.Variant == phase.Name })
			err = Write(t, result, t.opts)
			t.WriteString("\n")
		} else {
			err = WritePhase(t, m, phase.Name, t.opts.Lang)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
