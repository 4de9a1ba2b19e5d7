package runview

import (
	"slices"
	"strconv"

	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
)

// arrange orders the lanes, with the servers between the clients to keep arrows short, and
// gives them their columns and labels.
func (c *lanePlan) arrange(r *Run) {
	of := func(role trace.Role) []lane {
		return slices.DeleteFunc(slices.Clone(c.lanes), func(l lane) bool { return l.role != role })
	}
	clients := of(trace.RoleClient)
	left := min(len(clients), max(1, len(clients)/2))
	c.lanes = slices.Concat(clients[:left], of(trace.RoleStore), of(trace.RoleMonitor), of(trace.RoleResource), clients[left:])

	c.tags = shorten(r.names(r.withRole(trace.RoleClient)), max(4, min(c.width/max(len(c.lanes), 1)/4, 10)), c.ellipsis)
	c.spread(r)
	c.of = slices.Repeat([]int{-1}, len(r.stepsOf))
	names := r.names(r.actorsByRole())
	for i, l := range c.lanes {
		labels := shorten(names, l.width-1, c.ellipsis)
		for j, t := range l.occupants {
			c.of[t.actor], l.occupants[j].label = i, labels[r.name(t.actor)]
		}
		for _, a := range l.crowd {
			c.of[a] = i
		}
		if l.crowd != nil {
			l.occupants[0].label = cells.Choose(l.width-1, c.ellipsis, ranges(r.names(l.crowd)), "+"+strconv.Itoa(len(l.crowd)))
		}
	}
}

// spread divides the width. The gaps between clients and servers get most, because they
// carry the labels of the arrows.
func (c *lanePlan) spread(r *Run) {
	tag := 1
	for _, t := range c.tags {
		tag = max(tag, cells.Width(t))
	}
	weights := make([]int, len(c.lanes))
	room, total := c.width, 0
	crowded := len(c.lanes)*tightLane > c.width && !slices.ContainsFunc(c.lanes, func(l lane) bool { return l.voter })
	for i := range c.lanes {
		l := &c.lanes[i]
		switch {
		case c.packed(i):
			l.width = max(tag+2, min(cells.Width(r.name(l.occupants[0].actor))+1, 6), c.width/17)
			room -= l.width
		case i+1 == len(c.lanes) || (l.role == trace.RoleClient) == (c.lanes[i+1].role == trace.RoleClient):
			weights[i] = 5
		case !crowded:
			weights[i] = 7
		case l.role == trace.RoleClient:
			weights[i] = 6
		default: // this gap also has the owner and the reply
			weights[i] = 9
		}
		total += weights[i]
	}
	x := 0
	for i, weight := range weights {
		l := &c.lanes[i]
		if weight > 0 {
			l.width = min(room*weight/total, widestLane)
			room, total = room-l.width, total-weight
		}
		l.x, x = x, x+l.width
	}
}

// packed reports whether the next lane is so close that no text fits beside this one.
func (c *lanePlan) packed(i int) bool {
	return i+1 < len(c.lanes) && c.lanes[i].voter && c.lanes[i+1].voter
}

// lastPacked returns the first lane from i on that has room beside it.
func (c *lanePlan) lastPacked(i int) int {
	for c.packed(i) {
		i++
	}
	return i
}

// end returns the column after the space right of a lane.
func (c *lanePlan) end(i int) int {
	if i+1 < len(c.lanes) {
		return c.lanes[i+1].x - 1
	}
	return c.width
}
