package search

import "github.com/lockstep-sim/lockstep/sim/story"

// situation is what tells two single deviations apart for a library's core, which has one story
// for each: a class of fault at one request, or its answer, in one kind of step.
type situation struct {
	class         story.Class
	verb, command string
	reply         bool   // the fault strikes the answer; a crash or a pause after it counts as one before the next request
	waiter        bool   // the client finds the lock taken; once it has it, it does as the first one did
	special       string // the workload, if it is one whose point is what came before
	longWork      bool   // the step is work that outlasts the TTL
	bearable      bool   // a renewal is late enough to time out, and early enough to keep the lease
}

// situations holds those that have a story.
type situations map[situation]bool

// split returns the first candidate of each new situation, and the others. The first one has
// the length that outlasts the lease. Bearable faults belong at the core's end: one defect is
// shown for each invariant, and a weak watchdog would hide what a lost lease does to a lock.
func (seen situations) split(w *Workload, all []Candidate) (likely, bearable, rest []Candidate) {
	sc, first := scaleOf(w.Story.Base), w.Story.Base.Scenario.Clients[0].Name.Text
	for _, c := range all {
		s := situation{
			class: c.Class, verb: c.verb, command: c.Command,
			reply:    c.Reply && c.Class != story.Crash && c.Class != story.Pause,
			waiter:   c.Actor != first && c.verb != "work" && c.verb != "release",
			longWork: c.verb == "work" && sc.work > sc.ttl,
			bearable: c.Class == story.Delay && c.verb == "work" && c.Length == sc.bearable(),
		}
		if w.Name == twice || w.Name == overrun {
			s.special = w.Name
		}
		switch {
		case seen[s]:
			rest = append(rest, c)
		case s.bearable:
			bearable = append(bearable, c)
		default:
			likely = append(likely, c)
		}
		seen[s] = true
	}
	return likely, bearable, rest
}
