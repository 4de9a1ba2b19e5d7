package whatif

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/clientplan"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/plain"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/prose"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline"
	"github.com/lockstep-sim/lockstep/sim/check"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

const (
	changeMark = timeline.ChangeMark
	lockMark   = "other-lock" // at the first instant of a run on the production lock; see [Open]
)

// Try makes the changed run and compares it with base, the recording of the unchanged
// variant. The errors are those of [Experiment.Run].
func (x *Experiment) Try(ctx context.Context, base *catalog.Recording) (*catalog.Trial, error) {
	if x.lacking != "" { // the change needs the production lock, so compare with an unchanged run of that lock
		r, err := x.unchangedOnProduction(ctx)
		if err != nil {
			return nil, err
		}
		base = &catalog.Recording{Trace: r.Trace, Texts: base.Texts, Focus: base.Focus}
	}
	if len(x.change.Set) == 0 {
		x.baseEnd.Store(base.Trace.Header().End)
	}
	r, err := x.Run(ctx)
	if err != nil {
		return nil, err
	}
	t := &catalog.Trial{
		Recording: base, Name: catalog.TranslationsOf(x.Name()), Verdict: verdict(r),
		Step: firstDifference(base.Trace, r.Trace), Breaks: len(newViolations(base.Trace, r.Trace)) > 0,
	}
	summary, matters := effect(base, r, t.Step)
	t.Effect, t.Matters = catalog.TranslationsOf(summary), matters
	if x.change.IsZero() {
		return t, nil
	}
	if !t.Breaks {
		summary = join(" ", "", summary, cutShort(base.Trace, r.Trace))
	}
	t.Effect = catalog.TranslationsOf(join(" ", "", x.Notice(), summary))
	narrated := x.narratedMarks(r.Trace, t.Step)
	t.Recording = &catalog.Recording{
		Trace: x.withChangeMark(r.Trace, narrated, t.Step), Texts: map[i18n.Lang]catalog.Explanations{},
		Mistake: plain.Mistake(x.params()["kind"]),
		Used:    base.Used, Aliases: base.Aliases,
		Plans: clientplan.Lines(x.settings.Scenario, r.Variant, x.params()), Params: x.params(), Focus: x.focus(base.Focus),
	}
	for lang, text := range base.Texts {
		t.Recording.Texts[lang] = x.changedText(text, narrated, t, lang)
	}
	return t, nil
}

// focus keeps the lesson's questions, but not its table or chart, which list unchanged runs, nor a duel's
// axis, which may have no room for the change.
func (x *Experiment) focus(f catalog.Focus) catalog.Focus {
	f.Table, f.Chart, f.Axis = nil, nil, nil
	f.Permits, _ = strconv.Atoi(cmp.Or(x.settings.Params["permits"], x.params()["permits"]))
	return f
}

// overlap names two clients that work at once in a run that breaks no rule. It is empty if the
// file gives a verdict, which accepts that.
func overlap(r *runner.Result) i18n.Text {
	if o, found := r.Trace.UncheckedOverlap(); found && r.Scenario.Variant(r.Variant).Verdict == script.NoVerdict {
		return i18n.Sprintf("%v.", "%v。", timeline.OverlapText(o))
	}
	return i18n.Text{}
}

func verdict(r *runner.Result) catalog.Verdict {
	switch t, broken := r.Trace, r.Trace.Broken(); {
	case !overlap(r).IsZero():
		return catalog.GoesWrong
	case len(broken) == 0:
		return catalog.StaysRight
	case keepsData(t) && !slices.ContainsFunc(broken, func(name string) bool { return check.TopicOf(name) != check.Beliefs }):
		return catalog.DataRight
	}
	return catalog.GoesWrong
}

// narratedMarks returns the marks whose narration is still true after a change that begins at a step. That
// excludes later ones, the start, which announces what is to come, and after a change of parameters
// all of them, because they quote the values.
func (x *Experiment) narratedMarks(t *trace.Trace, step int) []trace.Mark {
	return slices.DeleteFunc(slices.Clone(t.Marks()), func(m trace.Mark) bool {
		return len(x.settings.Params) > 0 || m.Name == syllabus.Start || step > 0 && !precedes(t, m, step)
	})
}

// withChangeMark returns the run with a mark at the first changed step. Of its other marks, it keeps the
// narrated ones and those that follow a step.
func (x *Experiment) withChangeMark(t *trace.Trace, narrated []trace.Mark, step int) *trace.Trace {
	stepMarks := x.settings.Scenario.StepMarks()
	marks := slicex.Filter(t.Marks(), func(m trace.Mark) bool {
		followsStep := slices.ContainsFunc(stepMarks, func(s script.Mark) bool { return s.Name.Text == m.Name })
		return followsStep || slices.Contains(narrated, m)
	})
	if x.lacking != "" {
		marks = append(marks, trace.Mark{Name: lockMark})
	}
	if step > 0 {
		e := t.Event(step)
		marks = append(marks, trace.Mark{Name: changeMark, At: e.At, Actor: e.Actor, Says: e.Text})
	}
	return trace.WithMarks(t, marks)
}

// precedes reports whether a mark has its own event, and that comes before a step. A mark
// at which nothing happens may have lost its event to the change, so it needs a later one.
func precedes(t *trace.Trace, m trace.Mark, step int) bool {
	for i := max(m.Step, 1); i < step; i++ {
		if t.Event(i).Kind != trace.KindMoment {
			return m.Meets(t.Event(max(m.Step, 1)))
		}
	}
	return false
}

// changedText returns the texts of the unchanged run as far as they hold for the changed one.
func (x *Experiment) changedText(
	text catalog.Explanations, narrated []trace.Mark, t *catalog.Trial, lang i18n.Lang,
) catalog.Explanations {
	narration := map[string]catalog.Narration{}
	for _, m := range narrated {
		if n, ok := text.Narration[m.Name]; ok {
			narration[m.Name] = n
		}
	}
	yours := i18n.Sprintf("Your change: %v.", "你的改动：%v。", x.Name())
	change := prose.Escape(yours.In(lang))
	narration[changeMark] = catalog.Narration{Body: prose.Escape(join(" ", "", yours, x.Notice()).In(lang))}
	if x.lacking != "" {
		narration[lockMark] = catalog.Narration{Body: prose.Escape(x.Notice().In(lang))}
	}
	text.Narration, text.Predictions = narration, nil // even an early question can be about the end
	text.Notice = x.Notice().In(lang)
	text.Summary = change + "\n\n" + prose.Escape(t.Effect[lang])
	text.Lesson = i18n.New("**This text describes the run without your change.**", "**下文讲的是改动之前的情况。**").In(lang) + "\n\n" + text.Lesson
	return text
}
