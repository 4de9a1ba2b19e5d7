package reallib

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// narratedMark is a narrated mark. Unlike a scenario's mark it has no exact time, which another version
// of the library would change: it is at the actor's first step, from a time on, that contains says.
type narratedMark struct {
	mark        string
	variants    string // separated by spaces; empty means all
	from        time.Duration
	actor, says string
	text        i18n.Text
}

func (s *narratedMark) appliesTo(variant string) bool {
	return s.variants == "" || slices.Contains(strings.Fields(s.variants), variant)
}

// Narration returns the text at a mark of a variant, or no text.
func (s *Story) Narration(mark, variant string) i18n.Text {
	for _, stop := range s.stops {
		if stop.mark == mark && stop.appliesTo(variant) {
			return stop.text
		}
	}
	return i18n.Text{}
}

// withMarks returns a recorded run with the story's marks. It fails if one has no step.
func (s *Story) withMarks(run *trace.Trace) (*trace.Trace, error) {
	events := make([]trace.Event, run.Len())
	for i := range events {
		events[i] = *run.Event(i + 1)
	}
	var marks []trace.Mark
	for _, stop := range s.stops {
		if !stop.appliesTo(run.Header().Variant) {
			continue
		}
		i := slices.IndexFunc(events, func(e trace.Event) bool {
			return e.At >= int64(stop.from) && e.Actor == stop.actor && strings.Contains(e.Text, stop.says)
		})
		if i < 0 {
			return nil, fmt.Errorf("%s, variant %s: the mark %s has no step", s.ID, run.Header().Variant, stop.mark)
		}
		marks = append(marks, trace.Mark{Name: stop.mark, At: events[i].At, Actor: stop.actor, Says: stop.says})
	}
	return trace.New(run.Header(), events, marks), nil
}
