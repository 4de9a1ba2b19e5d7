package traceview

import (
	"slices"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// maxVoters is the number of a quorum's servers that get a lane.
const maxVoters = 7

// ranking sorts a run's actors by how much they need a lane.
type ranking struct {
	voters []int // the servers of a quorum
	main   []int // the most important first
	crowd  []int // clients that share a lane
	idle   []int // servers that no client asks
}

// actorsByRole returns the actors in the order in which Settings.FirstLane counts them.
func (r *Diagram) actorsByRole() []int {
	return slices.Concat(r.withRole(trace.RoleClient), r.withRole(trace.RoleStore),
		r.withRole(trace.RoleResource), r.withRole(trace.RoleMonitor))
}

func (r *Diagram) withRole(role trace.Role) []int {
	var out []int
	for i := range r.Timeline.Header.Actors {
		if r.role(i) == role {
			out = append(out, i)
		}
	}
	return out
}

// rank sorts the actors. A positive first promotes that actor of actorsByRole and, if it is a
// client, the clients after it.
func (r *Diagram) rank(first int) ranking {
	var ranks ranking
	var stores []int
	end := r.Timeline.Tally(r.Timeline.Len())
	for i, a := range r.withRole(trace.RoleStore) {
		switch {
		case end.Of > 2 && i < maxVoters:
			ranks.voters = append(ranks.voters, a)
		case i == 0 || r.serves[a] || end.Primary == r.name(a):
			stores = append(stores, a)
		default:
			ranks.idle = append(ranks.idle, a)
		}
	}
	clients := r.withRole(trace.RoleClient)
	if first > 0 && first < len(clients) {
		clients, ranks.crowd = clients[first:], slices.Clone(clients[:first])
	}
	clients, crowd := r.splitCrowd(clients)
	ranks.crowd = append(ranks.crowd, crowd...)
	one, two := min(1, len(stores)), min(2, len(clients))
	ranks.main = slices.Concat(stores[:one], clients[:two], stores[one:], r.withRole(trace.RoleResource), clients[two:])
	order := r.actorsByRole()
	if first > 0 && first < len(order) && r.role(order[first]) != trace.RoleClient && !slices.Contains(ranks.voters, order[first]) {
		chosen := func(a int) bool { return a == order[first] }
		ranks.main = slices.Insert(slices.DeleteFunc(ranks.main, chosen), 0, order[first])
		ranks.idle = slices.DeleteFunc(ranks.idle, chosen)
	}
	return ranks
}

// splitCrowd separates the members of the timeline's crowd from the other clients. There is
// room for the first two clients and for one member as an example.
func (r *Diagram) splitCrowd(clients []int) (own, crowd []int) {
	_, members := r.Timeline.Crowd()
	for i, a := range clients {
		if position, found := slices.BinarySearch(members, a); found && position > 0 && i >= 2 {
			crowd = append(crowd, a)
		} else {
			own = append(own, a)
		}
	}
	return own, crowd
}
