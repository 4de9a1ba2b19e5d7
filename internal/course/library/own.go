package library

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/course/quiz"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// ownLimit bounds the real time that is spent on finding out how a scenario of
// the user's own comes out. Those that can be followed need some milliseconds.
const ownLimit = 3 * time.Second

// own is a scenario of the user's own. In place of a lesson text, it reports
// how its variants come out.
type own struct {
	sc     *script.Scenario
	limit  time.Duration
	once   sync.Once
	judged []outcome
}

func newOwn(sc *script.Scenario, limit time.Duration) *own { return &own{sc: sc, limit: limit} }

// outcomes returns the outcome of each variant. Only the first call runs them.
func (o *own) outcomes(ctx context.Context) []outcome {
	o.once.Do(func() { o.judged = judge(ctx, o.sc, o.limit) })
	return o.judged
}

// Prepare runs the user's own scenario, if there is one, and returns early when ctx
// ends. Otherwise the first listing runs it, which cannot be interrupted.
func (l *Library) Prepare(ctx context.Context) {
	if own := l.own.Load(); own != nil {
		own.outcomes(ctx)
	}
}

// outcome is how a variant came out.
type outcome struct {
	variant string
	run     *runner.Result   // nil if it could not be run or is too long to keep
	failed  []runner.Outcome // the expectations that it does not meet
	err     error            // why it could not be run
	open    bool             // the file gives no verdict
	broken  []string         // invariants
}

func outcomeOf(r *runner.Result) outcome {
	return outcome{
		variant: r.Variant, failed: failed(r), broken: r.Trace.Broken(),
		open: r.Scenario.Variant(r.Variant).Verdict == script.NoVerdict,
	}
}

func (o *outcome) ok() bool { return o.err == nil && len(o.failed) == 0 }

// errSlow is why a variant has not been run.
var errSlow = errors.New("takes too long to find out")

// judge runs all variants, within a limit of real time.
func judge(ctx context.Context, sc *script.Scenario, limit time.Duration) []outcome {
	ctx, stop := context.WithTimeoutCause(ctx, limit, errSlow)
	defer stop()
	out := make([]outcome, len(sc.Variants))
	for i, v := range sc.Variants {
		out[i] = outcome{variant: v.Name.Text}
		r, err := runner.Run(ctx, sc, v.Name.Text, runner.Options{})
		switch {
		case ctx.Err() != nil:
			out[i].err = context.Cause(ctx)
		case err != nil:
			out[i].err = err
		default:
			out[i] = outcomeOf(r)
			if r.Trace.Len() <= quiz.MaxSteps {
				out[i].run = r
			}
		}
	}
	return out
}

// verdict is what the file claims that the variant shows, if the run bears it out.
// Without a claim the run decides.
func (o *outcome) verdict(claimed catalog.Verdict) catalog.Verdict {
	switch {
	case o.err != nil:
		return catalog.Unjudged
	case !o.ok():
		return catalog.Unexpected
	case o.open && len(o.broken) > 0:
		return catalog.GoesWrong
	case o.open:
		return catalog.StaysRight
	default:
		return claimed
	}
}

func failed(r *runner.Result) []runner.Outcome {
	var out []runner.Outcome
	for _, o := range r.Expects {
		if o.Status == runner.Failed {
			out = append(out, o)
		}
	}
	return out
}

// describe is the entry of the scenario in the list. How a variant comes out is told of
// that variant alone: whoever looks at one of them has no use for what fails in others.
func (o *own) describe(lang i18n.Lang) catalog.Lesson {
	w := wordsFor(lang)
	out := describe(o.sc)
	out.Summary = asMarkdown(o.sc.Narration(script.StartMark, ""))
	outcomes, bad := o.outcomes(context.Background()), 0
	for i := range outcomes {
		v := &out.Variants[i]
		v.Verdict = outcomes[i].verdict(v.Verdict)
		v.Text, v.Spoiler = w.brief(&outcomes[i], v.Verdict), outcomes[i].ok()
		if !outcomes[i].ok() {
			bad++
		}
	}
	if bad == 0 && out.Summary != "" { // the file introduces itself
		out.Question = asMarkdown(o.sc.Title)
		return out
	}
	out.Question = w.count(len(outcomes), bad)
	if bad == 0 && o.sc.CheckExpectations() == nil {
		out.Question += w.ok
	} else if bad == 0 {
		out.Question = w.ask
	}
	return out
}

// ownWords are how the outcomes are told in a language, as Markdown.
type ownWords struct {
	title    string
	ask      string // opens a file without verdicts or an introduction
	one      string // of one variant
	many     string // of %d variants
	ok       string
	bad      string                     // %d of them
	met      string                     // %s: variant
	fails    string                     // %s: variant
	line     string                     // %d: line, %s: what was expected, %s: what it was
	between  string                     // lines
	and      string                     // before why that is not enough
	said     func(string) string        // what the runner says
	expected map[catalog.Verdict]string // what the file claims, and the run bears out
	unrun    string                     // %s: why
	slow     string
	holds    string // without a verdict in the file
	breaks   string // the same; %s: invariants
	found    string // %s: variant, %s: one of the two
}

var english = ownWords{
	title: "Your scenario", ask: "Does this run break a rule?",
	one: "1 variant", many: "%d variants", ok: ": ok", bad: ": %d not ok",
	met:   "Variant `%s` meets every expectation.",
	fails: "- Variant `%s` does **not** meet what the file expects:",
	line:  "line %d: expected `%s`, got `%s`", between: "; ",
	and: ", and ", said: func(s string) string { return s },
	expected: map[catalog.Verdict]string{
		catalog.StaysRight: "stays right, as the file expects",
		catalog.DataRight:  "two believe that they hold the lock, the data stay right, as the file expects",
		catalog.GoesWrong:  "goes wrong, as the file expects",
	},
	holds: "breaks no invariant", breaks: "breaks `%s`", found: "Variant `%s` %s.",
	unrun: "cannot be run: `%s`",
	slow:  "takes too long to tell how it comes out; `lockstep run` waits for it",
}

var chinese = ownWords{
	title: "你的场景", ask: "这次运行会违反规则吗？",
	one: "1 个变体", many: "%d 个变体", ok: "：符合预期", bad: "：%d 个有问题",
	met:   "变体 `%s` 符合全部预期。",
	fails: "- 变体 `%s` **不**符合文件中的预期：",
	line:  "第 %d 行：预期 `%s`，实际 `%s`", between: "；",
	and: "，而且", said: func(s string) string { return trace.Term(s).Or(s).In(string(i18n.Chinese)) },
	expected: map[catalog.Verdict]string{
		catalog.StaysRight: "正确，与文件中的预期一致",
		catalog.DataRight:  "两个客户端都自认持有锁，数据仍然正确，与文件中的预期一致",
		catalog.GoesWrong:  "会出错，与文件中的预期一致",
	},
	holds: "没有违反任何不变量", breaks: "违反了 `%s`", found: "变体 `%s` %s。",
	unrun: "无法运行：`%s`",
	slow:  "运行太久，还不知道结果；`lockstep run` 会等它结束",
}

func wordsFor(lang i18n.Lang) *ownWords {
	if lang == i18n.Chinese {
		return &chinese
	}
	return &english
}

// count is how many variants there are and how many of them are bad.
func (w *ownWords) count(all, bad int) string {
	out := w.one
	if all > 1 {
		out = fmt.Sprintf(w.many, all)
	}
	if bad > 0 {
		return out + fmt.Sprintf(w.bad, bad)
	}
	return out
}

// brief says in a sentence how a variant came out.
func (w *ownWords) brief(o *outcome, v catalog.Verdict) string {
	switch {
	case o.ok() && o.open:
		return w.invariants(o)
	case o.ok():
		return w.expected[v]
	case errors.Is(o.err, errSlow):
		return w.slow
	case o.err != nil:
		return fmt.Sprintf(w.unrun, inCode(o.err.Error()))
	default:
		return strings.Join(w.lines(o.failed), w.between)
	}
}

// invariants names what a variant without a verdict breaks.
func (w *ownWords) invariants(o *outcome) string {
	if len(o.broken) == 0 {
		return w.holds
	}
	return fmt.Sprintf(w.breaks, strings.Join(o.broken, "`, `"))
}

// tell says how a variant that was run came out.
func (w *ownWords) tell(o outcome) string {
	switch {
	case !o.ok():
		return fmt.Sprintf(w.fails, o.variant) + "\n  - " + strings.Join(w.lines(o.failed), "\n  - ")
	case o.open:
		return fmt.Sprintf(w.found, o.variant, w.invariants(&o))
	}
	return fmt.Sprintf(w.met, o.variant)
}

// lines are the expectations that were not met.
func (w *ownWords) lines(failed []runner.Outcome) []string {
	out := make([]string, len(failed))
	for i, f := range failed {
		out[i] = fmt.Sprintf(w.line, f.Line, inCode(f.Text), inCode(f.Got))
		if f.Why != "" {
			out[i] += w.and + w.said(f.Why)
		}
	}
	return out
}

// inCode is a text that can stand within backquotes.
func inCode(text string) string {
	return strings.NewReplacer("`", "'", "\n", "; ").Replace(text)
}
