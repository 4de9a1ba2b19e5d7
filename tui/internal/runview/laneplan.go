package runview

import (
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
func (c *lanePlan) laneAt(actor, step int) int {
	if i := c.of[actor]; i >= 0 && (c.shares(actor) || c.lanes[i].at(step).actor == actor) {
		return i
	}
	return -1
}

func (c *lanePlan) shares(actor int) bool {
	return c.of[actor] >= 0 && c.lanes[c.of[actor]].crowd != nil
}

// hasOwnLane reports whether an actor has a lane to itself for some time.
func (c *lanePlan) hasOwnLane(actor int) bool { return c.of[actor] >= 0 && !c.shares(actor) }

// changes reports whether a visible lane has different occupants at two steps.
func (c *lanePlan) changes(a, b int) bool {
	return !c.hidden && slices.ContainsFunc(c.lanes, func(l lane) bool { return l.at(a) != l.at(b) })
}

// planFor returns the run's plan. The latest one is cached.
func (r *Run) planFor(key planKey) *lanePlan {
	if r.plan != nil && r.plan.planKey == key {
		return r.plan
	}
	c := &lanePlan{planKey: key}
	b := r.rank(key.first)
	roomy, most := key.width/roomyLane, key.width/tightLane
	for _, a := range b.voters {
		c.lanes = append(c.lanes, lane{role: trace.RoleStore, occupants: []occupant{{actor: a, to: r.Timeline.Len()}}, voter: true})
	}
	if n := len(b.voters); n > 0 { // together they take the room of two lanes
		roomy, most = roomy+n-2, most+n-2
	}
	for _, a := range b.main {
		limit := most
		if len(b.crowd) > 0 && timeline.Group(r.name(a)) == timeline.Group(r.name(b.crowd[0])) {
			limit-- // leaves room for the rest of its group
		}
		if !c.assign(r.role(a), r.occupancy(a), roomy, limit) && r.role(a) == trace.RoleClient {
			b.crowd = append(b.crowd, a)
		}
	}
	c.addSharedLane(b.crowd)
	for _, a := range b.idle {
		if len(c.lanes) < roomy {
			c.lanes = append(c.lanes, lane{role: r.role(a), occupants: []occupant{{actor: a}}})
		}
	}
	c.arrange(r)
	r.plan = c
	return c
}

// assign gives an occupant a new lane while there are fewer than roomy, else a vacant one, else
// a new one while there are fewer than most. A server always succeeds a dead one.
func (c *lanePlan) assign(role trace.Role, t occupant, roomy, most int) bool {
	vacant := slices.IndexFunc(c.lanes, func(l lane) bool { return l.role == role && l.occupants[len(l.occupants)-1].to < t.from })
	switch {
	case vacant >= 0 && (len(c.lanes) >= roomy || role == trace.RoleStore):
		c.lanes[vacant].occupants = append(c.lanes[vacant].occupants, t)
	case len(c.lanes) < most:
		c.lanes = append(c.lanes, lane{role: role, occupants: []occupant{t}})
	default:
		return false
	}
	return true
}

// addSharedLane adds one lane for all clients that have none.
func (c *lanePlan) addSharedLane(clients []int) {
	if len(clients) == 0 {
		return
	}
	slices.Sort(clients)
	l := lane{role: trace.RoleClient, occupants: []occupant{{actor: clients[0]}}}
	if len(clients) > 1 {
		l.crowd = clients
	}
	c.lanes = append(c.lanes, l)
}

// occupancy returns the steps during which an actor needs a lane. A client gives it up when
// it has finished and believes nothing, a server when it has died for good.
func (r *Run) occupancy(actor int) occupant {
	t, stepsOf := occupant{actor: actor, to: r.Timeline.Len()}, r.stepsOf[actor]
	if len(stepsOf) == 0 {
		return t
	}
	t.from = stepsOf[0]
	if i := slices.IndexFunc(stepsOf, func(step int) bool { return serves(r.Trace.Event(step)) }); i >= 0 {
		t.from = stepsOf[i] // until then it was a replica
	}
	end := r.Timeline.State(t.to, actor)
	leaves := !end.Alive()
	if r.role(actor) == trace.RoleClient {
		leaves = end.Holder == timeline.HolderNone && (end.Process == trace.StateDone || end.Process == trace.StateExited)
	}
	if leaves {
		t.to = stepsOf[len(stepsOf)-1]
	}
	return t
}
