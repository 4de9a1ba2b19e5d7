// Package transcript writes a run as plain text, step by step, for pipes, logs and
// screen readers, in English or Chinese. Times keep the exact form of trace.Instant, because
// users copy them into --at, --if and scenario files.
package transcript

import (
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/moment"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// The punctuation that differs between the languages.
var (
	labelled      = i18n.New("%s: %s", "%s：%s")
	comma         = i18n.New(", ", "、")
	semicolon     = i18n.New("; ", "；")
	inParentheses = i18n.New(" (%s)", "（%s）")
)

// Options select the language and the lesson that accompanies a run.
type Options struct {
	Lang i18n.Lang
	// Lesson supplies the title and the narration at marks; nil omits both.
	Lesson *syllabus.Lesson
	// Brief limits the text to owners, beliefs, faults, decisions, writes and violations.
	Brief bool
	// At, unless empty, ends the text at a moment; see [moment.Find].
	At string
	// Content supplies the route and the ending of Lesson. Only [WriteLesson] needs it.
	Content *catalog.Content
	// Translate returns a title or a narration from a scenario's file in a language. With nil they stay as they are.
	Translate func(id, text string, lang i18n.Lang) string

	explain bool // generated sentences replace the narration that a change has removed
}

// Write writes one variant: its heading, every step and the results of its
// expectations. It fails if w does, or if the run has no moment opts.At.
func Write(w io.Writer, r *runner.Result, opts Options) error {
	t := &transcript{r: r, tr: r.Trace, opts: opts, timeline: timeline.New(r.Trace)}
	t.believes = map[[2]string]bool{}
	last, _, err := moment.Find(r.Trace, opts.At)
	if err != nil {
		return err
	}
	t.head()
	if opts.At == "" {
		t.steps(r.Trace.Len())
		t.expects()
	} else {
		t.steps(last)
		t.state(last)
	}
	_, err = io.WriteString(w, t.out.String())
	return err
}

type transcript struct {
	r        *runner.Result
	tr       *trace.Trace
	opts     Options
	out      strings.Builder
	timeline *timeline.Timeline
	believes map[[2]string]bool // by client and lock, as last written in brief
}

// line writes a line of its own.
func (t *transcript) line(format string, args ...any) {
	fmt.Fprintf(&t.out, format+"\n", args...)
}

// format returns a text in the transcript's language, given as a format in both.
func (t *transcript) format(en, zh string, args ...any) string {
	return i18n.New(en, zh).Format(t.opts.Lang, args...)
}

// list joins names.
func (t *transcript) list(names []string) string { return strings.Join(names, comma.In(t.opts.Lang)) }

// print writes a text as a line of its own.
func (t *transcript) print(en, zh string, args ...any) { t.line("%s", t.format(en, zh, args...)) }

// fact renders a fact in the transcript's language, or returns text if there is none.
func (t *transcript) fact(f trace.Fact, text string) string {
	return f.Or(text).In(string(t.opts.Lang))
}

// gap leaves a blank line, unless there is one.
func (t *transcript) gap() {
	if !strings.HasSuffix(t.out.String(), "\n\n") {
		t.line("")
	}
}

func (t *transcript) translate(text string) string {
	if t.opts.Translate == nil {
		return text
	}
	return t.opts.Translate(t.r.Scenario.ID, text, t.opts.Lang)
}

func (t *transcript) head() {
	title := t.translate(t.r.Scenario.Title)
	if t.opts.Lesson != nil {
		title = t.opts.Lesson.Title
	}
	if id := t.r.Scenario.ID; title == id || title == filepath.Base(id) { // the file has no title
		t.line("%s", id)
	} else {
		t.line("%s", labelled.Format(t.opts.Lang, id, title))
	}
	t.verdict()
	if l := t.opts.Lesson; l != nil && l.Variant(t.r.Variant) != "" {
		t.line("%s", l.Variant(t.r.Variant))
	}
	if len(t.r.Changed) > 0 {
		t.print("Changed parameters: %s", "改动的参数：%s", strings.Join(t.r.Changed, ", "))
	}
	for _, fault := range t.r.Settings.Faults {
		t.print("Added with --if: %s", "用 --if 添加：%s", fault)
	}
	t.gap()
}

// verdict writes the outcome that the variant is meant to demonstrate.
func (t *transcript) verdict() {
	v := t.r.Scenario.Variant(t.r.Variant)
	violates := strings.Join(slicex.Map(v.Violates, func(w script.Word) string { return w.Text }), ", ")
	claim := v.Verdict
	if len(t.r.Settings.Faults) > 0 {
		claim = script.NoVerdict
	}
	switch claim {
	case script.NoVerdict:
		t.print("Variant %s", "方案 %s", t.r.Variant)
	case script.StaysRight:
		t.print("Variant %s, which must break nothing", "方案 %s，预期不违反任何规则", t.r.Variant)
	case script.DataRight:
		t.print("Variant %s, which has to keep the data right and to break: %s",
			"方案 %s，预期数据正确，但会违反：%s", t.r.Variant, violates)
	case script.GoesWrong:
		t.print("Variant %s, which has to break: %s", "方案 %s，预期会违反：%s", t.r.Variant, violates)
	}
}

// steps writes the steps up to last, each preceded by the narration of its marks.
func (t *transcript) steps(last int) {
	t.narrate(syllabus.Start, 0)
	marks := t.tr.Marks()
	width := len(strconv.Itoa(t.tr.Len()))
	stops := t.explainedStops()
	for i := 1; i <= last; i++ {
		for len(marks) > 0 && marks[0].Step <= i {
			t.narrate(marks[0].Name, marks[0].At)
			marks = marks[1:]
		}
		e := t.tr.Event(i)
		if t.opts.Brief {
			t.briefStep(e)
			continue
		}
		if _, stop := slices.BinarySearch(stops, i); stop {
			t.explain(e)
		}
		t.line("%*d  %-9s  %s", width, i, trace.Instant(e.At), t.logLine(e))
		for _, d := range t.details(e) {
			t.line("%*s%s", width+15, "", d)
		}
	}
}

// narrate writes the narration for a mark, unless a change may have made it false.
func (t *transcript) narrate(mark string, at int64) {
	text := t.translate(t.r.Scenario.Narration(mark, t.r.Variant))
	if t.opts.Lesson != nil {
		text, _ = t.opts.Lesson.Narration(mark, t.r.Variant)
	}
	if text == "" || t.opts.Brief || isChanged(t.r) {
		return
	}
	t.gap()
	t.line("[%s, %s]", mark, trace.Instant(at))
	t.line("%s", text)
	t.gap()
}
