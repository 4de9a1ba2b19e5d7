package trace_test

import (
	"fmt"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Events carry only what has changed, and At adds them up. A trace usually comes from runner.Run.
func Example() {
	const key = "order:42"
	header := trace.Header{Lock: key, Actors: []trace.Actor{{Name: "A"}, {Name: "redis"}}}
	run := trace.New(header, []trace.Event{
		{Step: 1, At: 1e6, Actor: "redis", Kind: trace.KindExec, Truths: []trace.Truth{{Lock: key, Owner: "A"}}},
		{Step: 2, At: 2e6, Actor: "A", Kind: trace.KindBelief,
			Beliefs: []trace.Belief{{Actor: "A", Lock: key, Holds: true}}},
		{Step: 3, At: 5e9, Actor: "redis", Kind: trace.KindExpire, Truths: []trace.Truth{{Lock: key}}},
	}, nil)

	for step := 1; step <= run.Len(); step++ {
		world := run.At(step)
		owner := world.Truth[key].Owner
		fmt.Printf("%s: owner %q, believers %v\n", trace.Instant(world.At), owner, world.Believers(key))
	}
	// Output:
	// 1ms: owner "A", believers []
	// 2ms: owner "A", believers [A]
	// 5s: owner "", believers [A]
}
