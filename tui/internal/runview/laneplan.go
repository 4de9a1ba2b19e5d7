package runview

import (
	"cmp"
	"slices"
	"sort"

	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Widths of a lane, in cells.
const (
	tightLane  = 16
	roomyLane  = 22
	widestLane = 44
)

// lanePlan assigns a run's actors to lanes. It depends on the run and the width but not on the
// cursor, so no lane ever moves. Where room is short, an actor takes over the lane of one
// that has finished, the remaining clients share a lane, and other actors have none.
type lanePlan struct {
	planKey
	lanes []lane
	of    []int             // each actor's lane, or -1
	tags  map[string]string // short, distinct names of clients, shown beside a store's lane
}

// planKey is what a lanePlan depends on besides the run.
type planKey struct {
	width, first int
	ellipsis     string
	hidden       bool // sentences replace the lanes
}

// lane is a column of the drawing.
type lane struct {
	role      trace.Role
	occupants []occupant // in the order of time
	crowd     []int      // the clients that share it, if there are several
	voter     bool       // one of the servers of a quorum, which stand close together
	x, width  int
}

// occupant is an actor with the steps during which it needs a lane.
type occupant struct {
	actor, from, to int
	label           string // its name, cut to the lane
}

// at returns the lane's occupant at a step. The first one has it from the start.
func (l *lane) at(step int) occupant {
	i := sort.Search(len(l.occupants), func(i int) bool { return l.occupants[i].from > step })
	return l.occupants[max(i-1, 0)]
}

// laneAt returns an actor's lane at a step, or -1.
func (plan *lanePlan) laneAt(actor, step int) int {
	if i := plan.of[actor]; i >= 0 && (plan.shares(actor) || plan.lanes[i].at(step).actor == actor) {
		return i
	}
	return -1
}

func (plan *lanePlan) shares(actor int) bool {
	return plan.of[actor] >= 0 && plan.lanes[plan.of[actor]].crowd != nil
}

// hasOwnLane reports whether an actor has a lane to itself for some time.
func (plan *lanePlan) hasOwnLane(actor int) bool { return plan.of[actor] >= 0 && !plan.shares(actor) }

// changes reports whether a visible lane has different occupants at two steps.
func (plan *lanePlan) changes(a, b int) bool {
	return !plan.hidden && slices.ContainsFunc(plan.lanes, func(l lane) bool { return l.at(a) != l.at(b) })
}

// planFor returns the run's plan. The latest one is cached.
func (r *Run) planFor(key planKey) *lanePlan {
	if r.plan != nil && r.plan.planKey == key {
		return r.plan
	}
	plan := &lanePlan{planKey: key}
	ranks := r.rank(key.first)
	roomy, most := key.width/roomyLane, key.width/tightLane
	for _, a := range ranks.voters {
		plan.lanes = append(plan.lanes, lane{role: trace.RoleStore, occupants: []occupant{{actor: a, to: r.Timeline.Len()}}, voter: true})
	}
	if n := len(ranks.voters); n > 0 { // together they take the room of two lanes
		roomy, most = roomy+n-2, most+n-2
	}
	for _, a := range ranks.main {
		limit := most
		if len(ranks.crowd) > 0 && timeline.Group(r.name(a)) == timeline.Group(r.name(ranks.crowd[0])) {
			limit-- // leaves room for the rest of its group
		}
		if !plan.assign(r.role(a), r.occupancy(a), roomy, limit) && r.role(a) == trace.RoleClient {
			ranks.crowd = append(ranks.crowd, a)
		}
	}
	plan.addSharedLane(ranks.crowd)
	for _, a := range ranks.idle {
		if len(plan.lanes) < roomy {
			plan.lanes = append(plan.lanes, lane{role: r.role(a), occupants: []occupant{{actor: a}}})
		}
	}
	plan.arrange(r)
	r.plan = plan
	return plan
}

// assign gives an occupant a new lane while there are fewer than roomy, else a vacant one, else
// a new one while there are fewer than most. A server always succeeds a dead one.
func (plan *lanePlan) assign(role trace.Role, o occupant, roomy, most int) bool {
	vacant := slices.IndexFunc(plan.lanes, func(l lane) bool { return l.role == role && l.occupants[len(l.occupants)-1].to < o.from })
	switch {
	case vacant >= 0 && (len(plan.lanes) >= roomy || role == trace.RoleStore):
		plan.lanes[vacant].occupants = append(plan.lanes[vacant].occupants, o)
	case len(plan.lanes) < most:
		plan.lanes = append(plan.lanes, lane{role: role, occupants: []occupant{o}})
	default:
		return false
	}
	return true
}

// addSharedLane adds one lane for all clients that have none.
func (plan *lanePlan) addSharedLane(clients []int) {
	if len(clients) == 0 {
		return
	}
	slices.Sort(clients)
	l := lane{role: trace.RoleClient, occupants: []occupant{{actor: clients[0]}}}
	if len(clients) > 1 {
		l.crowd = clients
	}
	plan.lanes = append(plan.lanes, l)
}

// occupancy returns the steps during which an actor needs a lane. A client gives it up when
// it has finished and believes nothing, a server when it has died for good.
func (r *Run) occupancy(actor int) occupant {
	o, steps := occupant{actor: actor, to: r.Timeline.Len()}, r.stepsOf[actor]
	if len(steps) == 0 {
		return o
	}
	o.from = cmp.Or(r.firstServed(actor), steps[0]) // a replica needs no lane
	end := r.Timeline.State(o.to, actor)
	leaves := !end.Alive()
	if r.role(actor) == trace.RoleClient {
		leaves = end.Holder == timeline.HolderNone && (end.Process == trace.StateDone || end.Process == trace.StateExited)
	}
	if leaves {
		o.to = steps[len(steps)-1]
	}
	return o
}
