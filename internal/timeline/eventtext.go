package timeline

import (
	"strings"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// This file holds all code of the package that reads facts out of a run's texts.

// performs reports whether a living actor is in an action with the given verb.
func performs(a *trace.ActorView, verb string) bool {
	return !a.Gone() && strings.HasPrefix(a.Doing, verb)
}

// mentions reports whether an event names the lock.
func mentions(e *trace.Event, lock string) bool { return lock != "" && strings.Contains(e.Text, lock) }

// Command returns the name of the command that a message carries, such as SET.
func Command(e *trace.Event) string {
	name, _, _ := strings.Cut(e.Text, " ")
	return name
}
