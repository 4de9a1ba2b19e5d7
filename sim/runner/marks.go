package runner

import (
	"fmt"
	"iter"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

func (x *execution) traceMark(m script.Mark, at kernel.Time) trace.Mark {
	return trace.Mark{Name: m.Name.Text, At: int64(at), Actor: m.On.Text, Says: x.command(m.Says.Text)}
}

// marks yields each mark of the variant with its counterpart in the trace.
func (x *execution) marks(t *trace.Trace) iter.Seq2[script.Mark, trace.Mark] {
	return func(yield func(script.Mark, trace.Mark) bool) {
		for _, m := range x.sc.Marks {
			i := slices.IndexFunc(t.Marks(), func(o trace.Mark) bool { return o.Name == m.Name.Text })
			if x.applies(m.When) && i >= 0 && !yield(m, t.Marks()[i]) {
				return
			}
		}
	}
}

// strayMarks reports marks whose instant or step does not occur in the run.
func (x *execution) strayMarks(t *trace.Trace) (errs script.Errors) {
	for m, at := range x.marks(t) {
		switch {
		case at.At > t.Header().End:
			errs = append(errs, x.neverReaches(t, x.sc.File, *m.At))
		case lacksStep(t, at):
			errs = append(errs, script.Error{File: x.sc.File, Pos: m.On.Pos, Msg: x.explainStray(t, at)})
		}
	}
	for i := range errs {
		errs[i].Msg = "move this mark: " + errs[i].Msg
	}
	return errs
}

// lacksStep reports whether a mark names a step that does not occur.
func lacksStep(t *trace.Trace, m trace.Mark) bool {
	return m.Actor != "" && (t.Len() == 0 || !m.Meets(t.Event(m.Step)))
}

func (x *execution) explainStray(t *trace.Trace, m trace.Mark) string {
	step := "no step"
	if m.Says != "" {
		step += fmt.Sprintf(" with %q", m.Says)
	}
	msg := fmt.Sprintf("variant %s has %s of %s at %s", x.variant.Name.Text, step, m.Actor, trace.Instant(m.At))
	var there []string
	for i := t.StepBefore(m.At); i > 0 && t.Event(i).At == m.At && len(there) < 5; i-- {
		e := t.Event(i)
		there = append(there, strings.TrimSpace(e.Actor+" "+e.Text))
	}
	if len(there) == 0 {
		return msg + "; nothing happens then"
	}
	slices.Reverse(there)
	return msg + "; there are: " + strings.Join(there, "; ")
}
