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

// crowdSize is the number of clients of one series, such as W1 to W4, that make a crowd.
const crowdSize = 4

// cast assigns a run's actors to lanes. It depends on the run and the width but not on the
// cursor, so no lane ever moves. Where room is short, an actor takes over the lane of one
// that has finished, the remaining clients share a lane, and other actors have none.
type cast struct {
	castKey
	lanes []lane
	of    []int             // each actor's lane, or -1
	tags  map[string]string // short, distinct names of clients, shown beside a store's lane
}

// castKey is what a cast depends on besides the run.
type castKey struct {
	width, first int
	ellipsis     string
	hidden       bool // sentences replace the lanes
}

// lane is a column of the drawing.
type lane struct {
	role     trace.Role
	tenants  []tenant // in the order of time
	crowd    []int    // the clients that share it, if there are several
	voter    bool     // one of the servers of a quorum, which stand close together
	x, width int
}

// tenant is an actor with the steps during which it needs a lane.
type tenant struct {
	actor, from, to int
	label           string // its name, cut to the lane
}

// at returns the lane's tenant at a step. The first one has it from the start.
func (l *lane) at(step int) tenant {
	i := sort.Search(len(l.tenants), func(i int) bool { return l.tenants[i].from > step })
	return l.tenants[max(i-1, 0)]
}

// laneAt returns an actor's lane at a step, or -1.
func (c *cast) laneAt(actor, step int) int {
	if i := c.of[actor]; i >= 0 && (c.shares(actor) || c.lanes[i].at(step).actor == actor) {
		return i
	}
	return -1
}

func (c *cast) shares(actor int) bool { return c.of[actor] >= 0 && c.lanes[c.of[actor]].crowd != nil }

// seated reports whether an actor has a lane to itself for some time.
func (c *cast) seated(actor int) bool { return c.of[actor] >= 0 && !c.shares(actor) }

// changes reports whether a visible lane has different tenants at two steps.
func (c *cast) changes(a, b int) bool {
	return !c.hidden && slices.ContainsFunc(c.lanes, func(l lane) bool { return l.at(a) != l.at(b) })
}

// castFor returns the run's cast. The latest one is cached.
func (r *Run) castFor(key castKey) *cast {
	if r.cast != nil && r.cast.castKey == key {
		return r.cast
	}
	c := &cast{castKey: key}
	b := r.billing(key.first)
	roomy, most := key.width/roomyLane, key.width/tightLane
	for _, a := range b.voters {
		c.lanes = append(c.lanes, lane{role: trace.RoleStore, tenants: []tenant{{actor: a, to: r.Line.Len()}}, voter: true})
	}
	if n := len(b.voters); n > 0 { // together they take the room of two lanes
		roomy, most = roomy+n-2, most+n-2
	}
	for _, a := range b.leads {
		if !c.seat(r.role(a), r.tenancy(a), roomy, most) && r.role(a) == trace.RoleClient {
			b.crowd = append(b.crowd, a)
		}
	}
	c.seatCrowd(b.crowd)
	for _, a := range b.extras {
		if len(c.lanes) < roomy {
			c.lanes = append(c.lanes, lane{role: r.role(a), tenants: []tenant{{actor: a}}})
		}
	}
	c.arrange(r)
	r.cast = c
	return c
}

// seat gives a tenant a new lane while there are fewer than roomy, else a vacant one, else
// a new one while there are fewer than most. A server always succeeds a dead one.
func (c *cast) seat(role trace.Role, t tenant, roomy, most int) bool {
	vacant := slices.IndexFunc(c.lanes, func(l lane) bool { return l.role == role && l.tenants[len(l.tenants)-1].to < t.from })
	switch {
	case vacant >= 0 && (len(c.lanes) >= roomy || role == trace.RoleStore):
		c.lanes[vacant].tenants = append(c.lanes[vacant].tenants, t)
	case len(c.lanes) < most:
		c.lanes = append(c.lanes, lane{role: role, tenants: []tenant{t}})
	default:
		return false
	}
	return true
}

// seatCrowd adds one lane for all clients that have none.
func (c *cast) seatCrowd(clients []int) {
	if len(clients) == 0 {
		return
	}
	slices.Sort(clients)
	l := lane{role: trace.RoleClient, tenants: []tenant{{actor: clients[0]}}}
	if len(clients) > 1 {
		l.crowd = clients
	}
	c.lanes = append(c.lanes, l)
}

// tenancy returns the steps during which an actor needs a lane. A client gives it up when
// it has finished and believes nothing, a server when it has died for good.
func (r *Run) tenancy(actor int) tenant {
	t, acts := tenant{actor: actor, to: r.Line.Len()}, r.acts[actor]
	if len(acts) == 0 {
		return t
	}
	t.from = acts[0]
	if i := slices.IndexFunc(acts, func(step int) bool { return serves(r.Trace.Event(step)) }); i >= 0 {
		t.from = acts[i] // until then it was a replica
	}
	end := r.Line.State(t.to, actor)
	leaves := !end.Alive()
	if r.role(actor) == trace.RoleClient {
		leaves = end.Claim == timeline.ClaimNone && (end.Process == trace.StateDone || end.Process == trace.StateExited)
	}
	if leaves {
		t.to = acts[len(acts)-1]
	}
	return t
}
