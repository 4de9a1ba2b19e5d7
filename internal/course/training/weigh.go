package training

import (
	"cmp"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// weigher remembers the earlier runs of a lesson.
type weigher struct {
	before route.Leg
	told   map[string]bool // their narrations
}

// weigh returns the stops of a run from its opening on. The opening, the answers to the lesson's
// questions, the broken rules and the payoff of a cure are decisive.
func (w *weigher) weigh(index int, r *Run) (stops []candidate) {
	tl, questions := timeline.New(r.Recording.Trace), catalog.TextIn(r.Recording, i18n.English).Predictions
	run, opening := route.Leg{Recording: r.Recording, Timeline: tl}, 0
	prepared := questions
	if index > 0 {
		opening, prepared = route.Opening(run, w.before), r.Asks
	}
	for _, q := range r.Asks {
		opening = min(opening, q.Event-1)
	}
	halts := slices.DeleteFunc(route.Halts(tl, questions, opening), func(h route.Halt) bool { return h.Asks != nil })
	previous, broken, payoff := opening, map[string]bool{}, w.payoff(r, tl, halts[1:])
	for i, h := range halts {
		s, text, last := candidate{index, h.Step, detail}, narration(r.Recording, tl, h.Step, i18n.English), i == len(halts)-1
		for step := previous + 1; step <= h.Step; step++ {
			s.weight = max(s.weight, weightOf(tl.Trace.Event(step), broken))
		}
		switch {
		case i == 0 || h.Step == payoff || last && len(questions) == 0,
			slices.ContainsFunc(questions, func(q catalog.Prediction) bool { return catalog.AnswerStep(&q) == h.Step }):
			s.weight = decisive
		case slices.ContainsFunc(r.Asks, func(q catalog.Prediction) bool { return q.Event <= h.Step && h.Step < catalog.AnswerStep(&q) }):
			s.weight = min(s.weight, turn) // the room waits for its answer
		case s.weight == decisive:
		case text != "" && w.told[text]:
			s.weight = retold
		case heldUp(tl, h.Step):
			s.weight = decisive
		case slices.ContainsFunc(prepared, func(q catalog.Prediction) bool { return tl.NextStop(q.Event, -1) == h.Step }):
			s.weight = setup
		case last && r.Variant.Verdict != catalog.GoesWrong:
			s.weight = max(s.weight, outcome)
		}
		stops, previous, w.told[text] = append(stops, s), h.Step, true
	}
	w.before = run
	return stops
}

// payoff returns the halt of a right run that is nearest to the moment at which the run before
// it went wrong, or -1.
func (w *weigher) payoff(r *Run, tl *timeline.Timeline, halts []route.Halt) int {
	if w.before.Timeline == nil || r.Variant.Verdict == catalog.GoesWrong || len(halts) == 0 {
		return -1
	}
	for step := 1; step <= w.before.Timeline.Len(); step++ {
		if e := w.before.Recording.Trace.Event(step); len(e.Violations) > 0 {
			gap := func(h route.Halt) time.Duration { return time.Duration(tl.Trace.Event(h.Step).At - e.At).Abs() }
			return slices.MinFunc(halts, func(a, b route.Halt) int { return cmp.Compare(gap(a), gap(b)) }).Step
		}
	}
	return -1
}

// heldUp reports whether a step sends a request that is still on its way when a lease expires.
// A delay has no event of its own.
func heldUp(tl *timeline.Timeline, step int) bool {
	sent := tl.Trace.Event(step)
	for next := step + 1; sent.Kind == trace.KindSend && next <= tl.Len(); next++ {
		if e := tl.Trace.Event(next); e.Msg == sent.Msg || e.Kind == trace.KindExpire {
			return e.Msg != sent.Msg
		}
	}
	return false
}

// weightOf returns the weight that an event gives to the next stop, and adds its violations to broken.
func weightOf(e *trace.Event, broken map[string]bool) weight {
	w := detail
	switch {
	case e.Kind == trace.KindFault:
		w = cause
	case len(e.Truths) > 0:
		w = turn
	}
	for _, v := range e.Violations {
		if !broken[v.Invariant] {
			w, broken[v.Invariant] = decisive, true
		}
	}
	return w
}

// narration returns the Markdown of the marks at a step, or "".
func narration(rec *catalog.Recording, tl *timeline.Timeline, step int, lang i18n.Lang) string {
	var bodies []string
	for _, m := range tl.MarksOn(step) {
		bodies = append(bodies, catalog.TextIn(rec, lang).Narration[m.Name].Body)
	}
	return paragraphs(bodies...)
}
