package search

import (
	"slices"

	"github.com/lockstep-sim/lockstep/sim/story"
)

// Classes lists the basic classes of deviation, everyday events first.
var Classes = []story.Class{
	story.Shift, story.GiveUp, story.Exit, story.Crash, story.Break, story.Partition, story.Delay, story.Pause,
	story.Expire, story.ClientClock, story.Restart, story.Restore, story.Wipe, story.StoreClock,
}

// AllClasses lists the classes that [Search] tries, in order. It adds two that need a special
// workload: a holder that renews, and a store with sentinels.
var AllClasses = append(slices.Clone(Classes), story.Drop, story.Failover)

var summaries = map[story.Class]string{
	story.Shift:       "a client starts later",
	story.GiveUp:      "a client stops waiting",
	story.Exit:        "a client exits without releasing",
	story.Crash:       "a client crashes",
	story.Break:       "a connection breaks",
	story.Partition:   "a client is cut off from the store",
	story.Delay:       "a message arrives late",
	story.Pause:       "a client pauses",
	story.Expire:      "the store ends a session",
	story.ClientClock: "a client's clock is ahead",
	story.Restart:     "a server restarts from its log",
	story.Restore:     "a server returns to a snapshot",
	story.Wipe:        "a server restarts without its data",
	story.StoreClock:  "a server's clock jumps ahead",
	story.Drop:        "a working holder's message never arrives",
	story.Failover:    "a replica takes over from a dead or cut-off primary",
}

// Summary says in a few words what happens in a class of [AllClasses].
func Summary(c story.Class) string { return summaries[c] }

func onServer(c story.Class) bool {
	return slices.Contains([]story.Class{story.Restart, story.Wipe, story.Restore, story.StoreClock, story.Failover}, c)
}

// classesOf returns the classes of a story's deviations, each once, in the order of [AllClasses].
func classesOf(st story.Story) []story.Class {
	return slices.DeleteFunc(slices.Clone(AllClasses), func(c story.Class) bool {
		return !slices.ContainsFunc(st.Deviations, func(d story.Deviation) bool { return d.Class == c })
	})
}
