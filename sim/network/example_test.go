package network_test

import (
	"context"
	"fmt"
	"log"
	"time"

	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/network"
	"github.com/lockstep-sim/lockstep/sim/record"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// A fault delays A's DEL. The PING after it uses the same connection, so it is late too.
func Example() {
	k := kernel.New(1, kernel.Limits{})
	defer k.Close()
	rec := record.New(k, trace.Header{Actors: []trace.Actor{{Name: "A"}, {Name: "redis"}}}, nil)
	net := network.New(k, rec, time.Millisecond, &network.Faults{Rules: []*network.Rule{
		{Actor: "A", Command: "DEL", Nth: 1, Point: network.OnRequest, Do: network.Delay{By: 5 * time.Second}},
	}})

	a := k.NewProcess("A")
	link := net.Dial(a, "redis")
	a.Go("main", func() {
		for _, command := range []string{"GET", "DEL", "PING"} {
			request := network.NewRequest(command, command)
			link.Send(request, func() { // runs at the server
				link.Answer(request, "OK", func() { // runs at the client
					fmt.Println(command, "is answered at", k.Now())
				})
			})
		}
	})
	if err := k.Run(context.Background()); err != nil {
		log.Fatal(err)
	}
	// Output:
	// GET is answered at 2ms
	// DEL is answered at 5.002s
	// PING is answered at 5.002s
}
