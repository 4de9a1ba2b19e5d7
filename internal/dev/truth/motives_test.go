package truth

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// motives lists the labels that say what a client is after, or what it does next.
var motives = []wording{
	word(`(asks )?to read`, func(c claim) bool { return slices.Contains(c.action().Flags, "read") }),
	saying(`wants (.+)`, func(c claim, p []string) bool { return slices.Contains(c.action().Args, p[0]) }),
	saying(`work TIME( under the lock)?`, func(c claim, p []string) bool {
		return nanoseconds(p[0]) == nanoseconds(c.action().Options["work"]) && c.owns()
	}),
	word(`waits`, func(c claim) bool { return actor(c.after(c.e), c.name()).Asks != "" || c.e.Hold != nil }),
	saying(`(?:reads last token →|sees) (\d+): gives up`, func(c claim, p []string) bool {
		next := c.events[c.part(c.e, trace.KindReceive).Step+1]
		return strings.HasSuffix(c.e.Reply, "token "+p[0]) && next.Outcome == "rejected"
	}),
	saying(`release wakes (\d+) of (\d+)`, func(c claim, p []string) bool {
		return optional(p[0], c.pushes()) && optional(p[1], len(c.after(c.e).Waiters()))
	}),
	saying(`(\d+) wait in the server: no wake-ups`, func(c claim, p []string) bool {
		waiting := slices.DeleteFunc(c.before(c.e).SessionsOf(c.e.Actor), func(s trace.SessionChange) bool { return s.Waits == "" })
		return c.pushes() == 0 && optional(p[0], len(waiting))
	}),
	word(`own timer(: tries again)?`, func(c claim) bool {
		return c.e.Kind == trace.KindSend && !slices.ContainsFunc(c.events[:c.e.Step], func(e *trace.Event) bool {
			return e.At == c.e.At && e.Actor == c.e.Actor
		})
	}),
	word(`still waits`, lasting(waits)),
	word(`refused by its own lock`, func(c claim) bool {
		return c.refused() && c.anyIn(c.Lane, owners(c.after(c.e)))
	}),
	word(`refused: skips the job`, func(c claim) bool {
		return c.refused() && strings.Contains(c.events[c.eventOf(c.Steps[len(c.Steps)-1]).Step+1].Text, "skipped")
	}),
	word(`(told only )?"no": leaves`, returns("refused")),
	quoting(`busy`, `NOWAIT → error`),
	word(`busy: retries`, func(c claim) bool {
		again := func(e *trace.Event) bool {
			return e.Kind == trace.KindSend && e.Actor == c.name() && e.Text == c.e.Text
		}
		end := max(c.next(trace.KindReturn).Step, c.e.Step)
		return c.proves(`NOWAIT → error`) && slices.ContainsFunc(c.events[c.e.Step:end], again)
	}),
	word(`has released, works on|released`, func(c claim) bool {
		return c.throughout(overdue) && slices.ContainsFunc(c.events[:c.e.Step], func(e *trace.Event) bool {
			return e.Actor == c.name() && e.Act().Verb == "release"
		})
	}),
	saying(`(?:free for )?TIME`, func(c claim, p []string) bool {
		for _, e := range slices.Backward(c.events[:c.e.Step]) {
			if len(e.Truths) > 0 {
				return c.Style == layout.StyleIdle && e.Truths[0].Owner == "" && about(p[0], c.e.At-e.At)
			}
		}
		return false
	}),
}

// saysBoth checks the halves of a label such as "wants cup: waits for mug". The cause of a withdrawal
// is checked at the end of its call.
func (c claim) saysBoth(label string) bool {
	first, second, both := strings.Cut(label, ": ")
	if !both || !c.says(second) {
		return false
	}
	if second == "withdraws" {
		c.e = c.next(trace.KindReturn)
	}
	return c.says(first)
}

// action returns what the sign's client is doing, or the zero Action.
func (c claim) action() trace.Action {
	if a := actor(c.after(c.e), c.name()); a.Action != nil {
		return *a.Action
	}
	return trace.Action{}
}

// next returns the next event of a kind in the sign's lane, or an empty event.
func (c claim) next(kind trace.Kind) *trace.Event {
	for _, e := range c.events[c.e.Step+1:] {
		if e.Kind == kind && c.in(c.Lane, e.Actor) {
			return e
		}
	}
	return c.events[0]
}

// pushes counts the notifications and the answers to held queries that leave in the sign's instant.
func (c claim) pushes() (n int) {
	for _, e := range c.events[c.e.Step:] {
		if e.At == c.e.At && (e.Kind == trace.KindPush || e.Kind == trace.KindExec && strings.Contains(e.Text, ", wait ")) {
			n++
		}
	}
	return n
}
