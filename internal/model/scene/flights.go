package scene

import (
	"strings"

	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// addFlights links each departing message to the next event of its exchange. A request that
// a store holds back arrives when the store says so, not when it is finally executed.
func (b *builder) addFlights() {
	type route struct{ client, store string }
	next := map[int]int{}   // by exchange
	held := map[route]int{} // the next event that holds a request back
	for event := b.timeline.Len(); event > 0; event-- {
		e := b.timeline.Trace.Event(event)
		if client := heldBack(e); client != "" {
			held[route{client, e.Actor}] = event
		}
		arrival := next[e.Msg]
		if way := (route{e.Actor, e.Peer}); e.Kind == trace.KindSend && held[way] > 0 && (arrival == 0 || held[way] < arrival) {
			arrival = held[way]
			delete(held, way)
		}
		step := b.StepOf(event)
		s := &b.Steps[step]
		if s.Event == event && s.Lane != None && s.Peer != None && (timeline.Departs(e) || e.Kind == trace.KindResend) {
			s.Flight = -1
			if arrival > 0 {
				s.Flight = b.StepOf(arrival) - step
			}
		}
		if e.Msg != 0 {
			next[e.Msg] = event
		}
	}
}

// heldBack returns the client whose request begins to block in e, or "".
func heldBack(e *trace.Event) (client string) {
	if id := e.Fact.ID(); (id == "session-waits" || id == "holds-query") && len(e.Fact.Args()) > 0 {
		client, _, _ = strings.Cut(e.Fact.Args()[0].String(), "/") // A/2 is A's second session
	}
	return client
}
