package scene

import (
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// maxLines limits the lines of a figure. The headline still counts every owner.
const maxLines = 12

// storage says where a run's locks are kept.
type storage uint8

const (
	byOwner   storage = iota // a store names the owners
	byCount                  // a store only counts them
	inClients                // each client has a mutex of its own
	unseen                   // the record does not say
)

func storageOf(tl *timeline.Timeline) storage {
	var counted, believed bool
	for event := 1; event <= tl.Len(); event++ {
		e := tl.Trace.Event(event)
		for _, h := range e.Holdings {
			if len(h.Owners) > 0 {
				return byOwner
			}
			counted = counted || h.Count > 0
		}
		believed = believed || len(e.Beliefs) > 0
	}
	switch {
	case counted:
		return byCount
	case !believed:
		return byOwner
	case tl.Counts(tl.Len()).Requests == 0:
		return inClients
	}
	return unseen
}

// strand is the line that carries one of a lock's simultaneous owners.
type strand struct {
	line  int
	owner string
}

func (b *builder) followLines() {
	if primary := b.timeline.Tally(max(b.world.Step, 1)).Primary; primary != "" { // the first event names it
		b.Primary.Set(b.step, b.laneOf(primary))
	}
	switch {
	case b.timeline.Subject == timeline.SubjectRows:
		b.followRows()
	case b.timeline.Subject != timeline.SubjectLock:
	case b.clients.storage == inClients:
		for i := range b.world.Actors {
			a := &b.world.Actors[i]
			var owners []string
			if len(a.Beliefs) > 0 {
				owners = []string{a.Name}
			}
			b.place(a.Name, Line{Name: clipf("%s's own mutex", "%s 自己的互斥锁", a.Name)}, owners, None)
		}
	case b.clients.storage == byOwner:
		for _, lock := range b.timeline.Locks {
			tally, home := b.world.Tally(lock), b.Home
			if len(tally.Owners) == 0 && undecided(&tally) {
				home = None
			}
			b.place(lock, Line{Name: Plain(lock), Brief: Plain(strings.TrimPrefix(lock, "lock:"))}, tally.Owners, home)
		}
	}
}

// undecided reports whether the servers that are down could make somebody the owner.
func undecided(t *trace.Tally) bool {
	return t.Silent() || slices.ContainsFunc(t.Votes, func(v trace.Vote) bool { return v.Servers+t.Down >= t.Quorum() })
}

// place gives each owner a strand of the lock, and returns the other strands to home. An
// owner keeps its strand, and an exclusive owner takes all of them.
func (b *builder) place(lock string, named Line, owners []string, home int) {
	strands := b.strands[lock]
	find := func(owner string) int {
		return slices.IndexFunc(strands, func(s strand) bool { return s.owner == owner })
	}
	for i, s := range strands {
		if !slices.Contains(owners, s.owner) {
			strands[i].owner = ""
		}
	}
	for _, owner := range owners {
		switch free := find(""); {
		case find(owner) >= 0:
		case free >= 0:
			strands[free].owner = owner
		case len(b.Lines) < maxLines:
			line := Line{Own: b.clients.storage == inClients, Lane: Track[int]{{Value: home}}}
			if len(strands) == 0 {
				line.Name, line.Brief = named.Name, named.Brief
			} else {
				line.Lane = slices.Clone(b.spare[lock])
			}
			strands, b.Lines = append(strands, strand{len(b.Lines), owner}), append(b.Lines, line)
		}
	}
	b.strands[lock] = strands
	spare := b.spare[lock]
	if spare == nil {
		spare = Track[int]{{Value: home}}
	}
	if len(owners) == 1 && b.exclusive[owners[0]] {
		home = b.laneOf(owners[0])
	}
	spare.Set(b.step, home)
	b.spare[lock] = spare
	for _, s := range strands {
		lane := home
		if s.owner != "" {
			lane = b.laneOf(s.owner)
		}
		b.Lines[s.line].Lane.Set(b.step, lane)
	}
}

// noteExclusive remembers whether a sole owner shuts all others out, as a writer does. The
// store knows an owner before the client does, so this looks ahead to the grant.
func (b *builder) noteExclusive(e *trace.Event) {
	for _, h := range e.Holdings {
		if len(h.Owners) != 1 {
			continue
		}
		owner := h.Owners[0]
		if a, ok := b.world.Actor(owner); ok && len(a.Beliefs) > 0 {
			b.exclusive[owner] = !a.Beliefs[0].Shared
			continue
		}
		for event := e.Step; event <= b.timeline.Len(); event++ {
			if next := b.timeline.Trace.Event(event); timeline.Granted(next, owner) {
				b.exclusive[owner] = !slices.ContainsFunc(next.Beliefs, func(o trace.Belief) bool { return o.Shared })
				break
			}
		}
	}
}

func (b *builder) followRows() {
	owners, names := map[string][]string{}, map[string]Line{}
	for row := range b.strands {
		owners[row] = nil
	}
	for _, s := range b.now.sessions {
		for i, row := range s.Holds {
			owners[row] = append(owners[row], s.Actor)
			names[row] = Line{Name: phrase(heldFact(&s, i), row), Brief: rowName(heldFact(&s, i), row)}
		}
	}
	for _, row := range slices.Sorted(maps.Keys(owners)) {
		b.place(row, names[row], owners[row], b.Home)
	}
}

// nameLines calls a run's only lock "the lock", and draws it even if it is never granted.
func (b *builder) nameLines() {
	if b.timeline.Subject != timeline.SubjectLock || b.clients.storage != byOwner || len(b.timeline.Locks) > 1 {
		return
	}
	if len(b.Lines) == 0 {
		b.Lines = []Line{{Lane: Track[int]{{Value: b.Home}}}}
	}
	b.Lines[0].Name, b.Lines[0].Brief = i18n.New("the lock", "锁"), i18n.Text{}
	if slices.ContainsFunc(b.Lanes, func(l Lane) bool { return slices.ContainsFunc(l.Tags, func(t Tag) bool { return t.Kind == TagLock }) }) {
		b.Lines[0].Name, b.Lines[0].Brief = i18n.New("the lock, a row", "锁（一行记录）"), b.Lines[0].Name
	}
	if len(b.Lines) > 1 {
		b.Lines[0].Name = i18n.New("the lock: a strand for each holder", "锁：每个持有者一股")
	}
}
