package runner

import (
	"math/big"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/check"
	"github.com/lockstep-sim/lockstep/sim/internal/testbed"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Status is the result of checking an expectation.
type Status string

// The outcomes of expectations.
const (
	Met    Status = "ok"
	Failed Status = "failed"
	// NotApplicable means that the expectation does not hold, but the run has other parameters or more
	// faults than it was written for.
	NotApplicable Status = "not applicable"
)

// Outcome is an expectation with its result.
type Outcome struct {
	Line   int
	Text   string
	Status Status
	Got    string // in the words of the language
	// Why explains Got where needed; usually empty.
	Why string
	// Skip is the fact of the expectation's step, if that was skipped and the expectation is not met.
	Skip trace.Fact
	// At is the virtual time of the step that shows why the expectation is not met; 0 if it is met.
	At time.Duration
}

// Found returns Got together with Why.
func (o *Outcome) Found() string {
	if o.Why == "" {
		return o.Got
	}
	return o.Got + ", and " + o.Why
}

// Because returns the reason of Skip to append to Got, in Chinese if lang is "zh", or "" if there is none.
func (o *Outcome) Because(lang string) string {
	why := o.Skip.WhySkipped(lang)
	if why == "" {
		return ""
	}
	return i18n.New(", ", "，").In(i18n.Lang(lang)) + why
}

// judge compares a run with everything that the scenario expects of it.
func (x *execution) judge(t *trace.Trace) []Outcome {
	var out []Outcome
	if x.variant.Verdict != script.NoVerdict {
		out = append(out, x.judgeVerdict(t))
	}
	for _, e := range x.expects() {
		got := x.observe(t, &e.Subject)
		o := Outcome{Line: e.Pos.Line, Text: e.String(), Got: got.text, Status: Met}
		if !x.holds(got, &e) {
			o.Status, o.At = x.failure(), x.momentOf(t, &e.Subject)
			if r := x.nthStep(&e.Subject); r != nil {
				o.Skip = r.Skip
			}
		}
		out = append(out, o)
	}
	return out
}

// failure returns the status of an unmet expectation, which a changed run need not meet.
func (x *execution) failure() Status {
	if x.altered() {
		return NotApplicable
	}
	return Failed
}

// judgeVerdict compares the broken invariants with the expected ones. An unexpected violation fails
// even in a changed run.
func (x *execution) judgeVerdict(t *trace.Trace) Outcome {
	broken, wanted := t.Broken(), texts(x.variant.Violates)
	o := Outcome{
		Line: x.variant.Name.Pos.Line, Status: Met,
		Text: verdict(x.variant.Verdict, wanted), Got: verdict(x.variant.Verdict, broken),
	}
	for _, v := range t.Violations() {
		if !slices.Contains(wanted, v.Invariant) {
			o.Status, o.Got, o.At = Failed, verdict(script.GoesWrong, broken), time.Duration(v.At)
			return o
		}
	}
	if slices.ContainsFunc(wanted, func(name string) bool { return !slices.Contains(broken, name) }) {
		o.Status = x.failure()
	}
	// Data that nobody writes or checks seem right under any lock.
	if x.variant.Verdict == script.DataRight && !check.JudgesData(t) {
		o.Status, o.Got, o.Why = x.failure(), verdict(script.GoesWrong, broken), "nothing is written"
		if t.Writes() {
			o.Why = "no rule checks the data"
		}
	}
	if o.Status != Met {
		o.At = timeOf(t, t.Len())
	}
	return o
}

// verdict formats a verdict as in a scenario file.
func verdict(v script.Verdict, invariants []string) string {
	if len(invariants) == 0 {
		return string(script.StaysRight)
	}
	return string(v) + " " + strings.Join(invariants, ", ")
}

// observed is the value of a subject: words, and also numbers if they can be ordered.
type observed struct {
	text    string
	words   []string
	numbers []int64
	timed   bool // the numbers are nanoseconds
}

func word(s string) observed { return observed{text: s, words: []string{s}} }

func number(n int64) observed {
	s := strconv.FormatInt(n, 10)
	return observed{text: s, words: []string{s}, numbers: []int64{n}}
}

func instant(ns int64) observed { return instants([]int64{ns}) }

func instants(times []int64) observed {
	o := list(slicex.Map(times, trace.Instant))
	o.numbers, o.timed = times, true
	return o
}

func list(names []string) observed {
	if len(names) == 0 {
		return word("none")
	}
	return observed{text: strings.Join(names, ", "), words: names}
}

// holds reports whether an observed value meets an expectation.
func (p *plan) holds(got observed, e *script.Expect) bool {
	if e.Subject.Name == "value" {
		x, isNumber := new(big.Rat).SetString(got.text) // that of a rule can have a fraction
		y, wantsNumber := new(big.Rat).SetString(p.text(e.Want[0]))
		if isNumber && wantsNumber {
			return testbed.Compare(int64(x.Cmp(y)), e.Op, 0)
		}
	}
	var wantWords []string
	var wantNumbers []int64
	for _, w := range e.Want {
		text := p.text(w)
		wantWords = append(wantWords, text)
		if d, err := time.ParseDuration(text); err == nil {
			wantNumbers = append(wantNumbers, int64(d))
		} else if n, err := strconv.ParseInt(text, 10, 64); err == nil {
			wantNumbers = append(wantNumbers, n)
		}
	}
	numeric := len(got.numbers) > 0 && len(wantNumbers) == len(wantWords)
	equal := slices.Equal(got.words, wantWords)
	if numeric {
		equal = slices.Equal(got.numbers, wantNumbers)
	}
	switch e.Op {
	case "=":
		return equal
	case "!=":
		return !equal
	}
	if !numeric || len(got.numbers) != 1 || len(wantNumbers) != 1 {
		return false
	}
	return testbed.Compare(got.numbers[0], e.Op, wantNumbers[0])
}
