package traceview

import (
	"slices"
	"strconv"

	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
)

// arrange orders the lanes, with the servers between the clients to keep arrows short, and
// gives them their columns and labels.
func (plan *lanePlan) arrange(r *Diagram) {
	of := func(role trace.Role) []lane {
		return slices.DeleteFunc(slices.Clone(plan.lanes), func(l lane) bool { return l.role != role })
	}
	clients := of(trace.RoleClient)
	left := min(len(clients), max(1, len(clients)/2))
	plan.lanes = slices.Concat(clients[:left], of(trace.RoleStore), of(trace.RoleMonitor), of(trace.RoleResource), clients[left:])

	plan.tags = shorten(r.names(r.withRole(trace.RoleClient)), max(4, min(plan.width/max(len(plan.lanes), 1)/4, 10)), plan.ellipsis)
	plan.spread(r)
	plan.of = slices.Repeat([]int{-1}, len(r.Timeline.Header.Actors))
	names := r.names(r.actorsByRole())
	for i, l := range plan.lanes {
		plan.of[l.actor], plan.lanes[i].label = i, shorten(names, l.width-1, plan.ellipsis)[r.name(l.actor)]
		for _, a := range l.crowd {
			plan.of[a] = i
		}
		if l.crowd != nil {
			plan.lanes[i].label = cells.Choose(l.width-1, plan.ellipsis, ranges(r.names(l.crowd)), "+"+strconv.Itoa(len(l.crowd)))
		}
	}
}

// spread divides the width. The gaps between clients and servers get most, because they
// carry the labels of the arrows.
func (plan *lanePlan) spread(r *Diagram) {
	tag := 1
	for _, text := range plan.tags {
		tag = max(tag, cells.Width(text))
	}
	weights := make([]int, len(plan.lanes))
	room, total := plan.width, 0
	crowded := len(plan.lanes)*tightLane > plan.width && !slices.ContainsFunc(plan.lanes, func(l lane) bool {
		return l.voter
	})
	for i := range plan.lanes {
		l := &plan.lanes[i]
		switch {
		case plan.packed(i):
			l.width = max(tag+2, min(cells.Width(r.name(l.actor))+1, 6), plan.width/17)
			room -= l.width
		case i+1 == len(plan.lanes) || (l.role == trace.RoleClient) == (plan.lanes[i+1].role == trace.RoleClient):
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
		l := &plan.lanes[i]
		if weight > 0 {
			l.width = min(room*weight/total, widestLane)
			room, total = room-l.width, total-weight
		}
		l.x, x = x, x+l.width
	}
}

// packed reports whether the next lane is so close that no text fits beside this one.
func (plan *lanePlan) packed(i int) bool {
	return i+1 < len(plan.lanes) && plan.lanes[i].voter && plan.lanes[i+1].voter
}

// lastPacked returns the first lane from i on that has room beside it.
func (plan *lanePlan) lastPacked(i int) int {
	for plan.packed(i) {
		i++
	}
	return i
}

// end returns the column after the space right of a lane.
func (plan *lanePlan) end(i int) int {
	if i+1 < len(plan.lanes) {
		return plan.lanes[i+1].x - 1
	}
	return plan.width
}
