package check_test

import (
	"fmt"

	"github.com/lockstep-sim/lockstep/sim/check"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// An invariant sees the world after each event. Package runner does this for every step of a run.
func Example() {
	const key = "order:42"
	info, _ := check.Find("mutual-exclusion")
	invariant := info.New(check.Setup{Lock: key, Permits: 1})
	header := trace.Header{Actors: []trace.Actor{{Name: "A"}, {Name: "B"}}}
	world := header.Start()

	for _, client := range []string{"A", "B"} {
		belief := trace.Belief{Actor: client, Lock: key, Holds: true}
		event := &trace.Event{Actor: client, Kind: trace.KindBelief, Beliefs: []trace.Belief{belief}}
		world.Apply(event)
		fmt.Printf("after %s: %q\n", client, invariant.Check(&world, event))
	}
	// Output:
	// after A: ""
	// after B: "A and B believe that they hold order:42"
}
