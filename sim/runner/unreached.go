package runner

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/suggest"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// unreached reports faults whose place the run did not reach, so that none silently does nothing.
func (x *execution) unreached() (errs script.Errors) {
	for _, f := range x.faults {
		if f.unreached() {
			errs = append(errs, script.Error{File: f.file, Pos: f.Place.Command.Pos, Msg: x.explainUnreached(f)})
		}
	}
	return errs
}

func (x *execution) explainUnreached(f *fault) string {
	command, sent := f.rule.Command, x.net.Places(f.rule.Actor)
	msg := fmt.Sprintf("variant %s never reaches this place: %s does not send %s", x.variant.Name.Text, f.rule.Actor, command)
	if f.rule.Nth > 1 {
		msg += fmt.Sprintf(" %d times", f.rule.Nth)
	}
	if len(sent) == 0 {
		return msg + "; it sends nothing"
	}
	return msg + "; it sends " + strings.Join(sent, ", ") + suggest.DidYouMean(command, sent)
}

// lateFaults reports faults that are timed after the end of the run.
func (x *execution) lateFaults(t *trace.Trace) (errs script.Errors) {
	for _, f := range x.faults {
		if f.due != nil {
			errs = append(errs, x.neverReaches(t, f.file, *f.due))
		}
	}
	return errs
}

// lateSubjects reports expectations and measures that are timed after the end of the run.
func (x *execution) lateSubjects(t *trace.Trace) (errs script.Errors) {
	for _, s := range x.subjects() {
		if at := x.tooLate(t, s); at != nil {
			errs = append(errs, x.neverReaches(t, x.sc.File, *at))
		}
	}
	return errs
}

// tooLate returns the subject's instant if the run says nothing about it, or else nil.
func (x *execution) tooLate(t *trace.Trace, s *script.Subject) *script.Value {
	switch end := t.Header().End; {
	case s.From != nil && int64(x.duration(*s.From)) > end:
		return s.From
	case s.From == nil && s.At != nil && int64(x.duration(*s.At)) > end && !x.stays(s):
		return s.At
	}
	return nil
}

func (x *execution) neverReaches(t *trace.Trace, file string, at script.Value) script.Error {
	return script.Error{File: file, Pos: at.Pos, Msg: fmt.Sprintf(
		"variant %s never reaches %s: %s at %s", x.variant.Name.Text, x.text(at), x.ending(), trace.Instant(t.Header().End))}
}

func (x *execution) ending() string {
	if x.stopped {
		return "it ends"
	}
	return "everything has come to rest"
}

// stays reports whether the subject keeps its final value up to its instant. Once a
// run has come to rest, only TTLs change.
func (x *execution) stays(s *script.Subject) bool {
	return !x.stopped && s.Name != "ttl" && x.duration(*s.At) <= x.last()
}

// last returns the latest instant that the scenario lets a run reach.
func (x *execution) last() time.Duration { return cmp.Or(x.optional(x.sc.Until), script.MaxTime) }
