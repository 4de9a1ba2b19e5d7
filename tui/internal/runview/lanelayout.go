package runview

import (
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

const (
	maxLanes   = 8
	minSlot    = 6 // columns that a lane needs at least
	wideLanes  = 6 // with this many lanes, the shared one is twice as wide
	minClients = 2 // clients that keep a lane of their own where lanes are few
)

// lane is one actor's column. The last lane may be shared by all actors that do not fit.
type lane struct {
	name   string
	actors []int // indexes into the header
	x      int   // its column
}

func (l *lane) isGroup() bool { return len(l.actors) > 1 }

// laneSet places the actors of a run side by side.
type laneSet struct {
	lanes []lane
	of    []int // the lane of each actor

	clients, others roll // the actors that take turns; the first store always keeps its lane
}

// layLanes spreads actors over width columns, with the stores between the clients to keep
// arrows short. If not all fit, first selects the actors with their own lane.
func layLanes(actors []trace.Actor, width, first int) laneSet {
	n := min(len(actors), maxLanes, max(width/minSlot, 1))
	set := laneSet{of: make([]int, len(actors))}
	if n == 0 {
		return set
	}
	slot := width / n
	if n < len(actors) && n >= wideLanes {
		n-- // the shared lane takes two slots
	}
	folded := set.fold(actors, len(actors)-n, first)
	for _, a := range laneOrder(actors, folded) {
		set.add(lane{name: actors[a].Name, actors: []int{a}}, slot)
	}
	if len(folded) > 0 {
		set.add(lane{name: groupName(actors, folded), actors: folded}, slot)
	}
	return set
}

// add appends a lane on the right.
func (set *laneSet) add(l lane, slot int) {
	l.x = len(set.lanes) * slot
	for _, a := range l.actors {
		set.of[a] = len(set.lanes)
	}
	set.lanes = append(set.lanes, l)
}

// laneOrder orders the unfolded actors: half of the clients, stores, monitors, resources,
// and the remaining clients.
func laneOrder(actors []trace.Actor, folded []int) []int {
	shown := func(role trace.Role) []int {
		return slices.DeleteFunc(playing(actors, role), func(i int) bool {
			_, drop := slices.BinarySearch(folded, i)
			return drop
		})
	}
	clients := shown(trace.RoleClient)
	half := (len(clients) + 1) / 2
	return slices.Concat(
		clients[:half], shown(trace.RoleStore), shown(trace.RoleMonitor), shown(trace.RoleResource), clients[half:],
	)
}

// fold picks the excess+1 actors that share the last lane, if excess is positive. It takes
// clients down to minClients, then all others but the first, then any from the end.
// Raising first scrolls through the clients and then through the others.
func (set *laneSet) fold(actors []trace.Actor, excess, first int) []int {
	clients, others := clientsOf(actors), othersOf(actors)
	set.clients, set.others = roll{all: clients}, roll{all: others[min(1, len(others)):]}
	if excess <= 0 {
		return nil
	}
	excess++
	set.clients.hidden = max(0, min(excess, len(clients)-minClients))
	set.others.hidden = min(excess-set.clients.hidden, len(set.others.all))
	folded := append(set.clients.leaveOut(first), set.others.leaveOut(first-set.clients.hidden)...)
	for i := len(actors) - 1; i >= 0 && len(folded) < excess; i-- {
		if !slices.Contains(folded, i) {
			folded = append(folded, i)
		}
	}
	slices.Sort(folded)
	return folded
}

// roll is a list of actors seen through a sliding window.
type roll struct {
	all    []int
	hidden int
}

func (r roll) shown() int { return len(r.all) - r.hidden }

// leaveOut returns the actors outside the window that starts at first.
func (r roll) leaveOut(first int) []int {
	at := max(0, min(first, r.hidden))
	return append(slices.Clone(r.all[:at]), r.all[at+r.shown():]...)
}

// playing returns the indexes of the actors with a role.
func playing(actors []trace.Actor, role trace.Role) []int {
	var out []int
	for i := range actors {
		if actors[i].Role == role {
			out = append(out, i)
		}
	}
	return out
}

func clientsOf(actors []trace.Actor) []int { return playing(actors, trace.RoleClient) }

// othersOf returns the non-clients by importance. A resource matters more than a second
// server.
func othersOf(actors []trace.Actor) []int {
	stores := playing(actors, trace.RoleStore)
	first := min(1, len(stores))
	return slices.Concat(stores[:first], playing(actors, trace.RoleResource), stores[first:], playing(actors, trace.RoleMonitor))
}

// series returns an actor's name without its number, or "" for a single letter.
func series(name string) string {
	if len(name) == 1 {
		return ""
	}
	return strings.TrimRight(name, "0123456789")
}

// groupName names a shared lane: a range such as w6-w12 for an unbroken series, and
// otherwise a count such as +7.
func groupName(actors []trace.Actor, group []int) string {
	from, to := group[0], group[len(group)-1]
	role, alike := actors[from].Role, 0
	for i := from; i <= to; i++ {
		if actors[i].Role == role {
			alike++
		}
	}
	other := func(i int) bool { return actors[i].Role != role }
	if alike != len(group) || series(actors[from].Name) != series(actors[to].Name) || slices.ContainsFunc(group, other) {
		return "+" + strconv.Itoa(len(group))
	}
	return actors[from].Name + "-" + actors[to].Name
}
