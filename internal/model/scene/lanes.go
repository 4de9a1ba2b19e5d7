package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

func (b *builder) addLanes() {
	b.lanes, b.crowd, b.Home = map[string]int{}, None, None
	add := func(name i18n.Text, role trace.Role) int {
		b.Lanes = append(b.Lanes, Lane{Name: name, Role: role, Plan: script(b.recording.Plans[name.En])})
		return len(b.Lanes) - 1
	}
	actors, crowd := b.timeline.Header.Actors, folded(b.timeline)
	for i, a := range actors {
		if _, shares := slices.BinarySearch(crowd, i); a.Role == trace.RoleClient && !shares {
			b.lanes[a.Name] = add(Plain(a.Name), trace.RoleClient)
		}
	}
	if len(crowd) > 0 {
		last := actors[crowd[len(crowd)-1]].Name
		b.crowd = add(crowdName(actors, crowd), RoleCrowd)
		b.Lanes[b.crowd].Plan, b.Crowd, b.members = script(b.recording.Plans[last]), &Crowd{Size: len(crowd)}, crowd
	}
	if len(b.timeline.Stores) > 0 {
		b.Home = len(b.Lanes)
	}
	if len(b.timeline.Stores) > 1 {
		add(i18n.New("free", "空闲"), RoleFree)
	}
	for _, role := range []trace.Role{trace.RoleStore, trace.RoleMonitor, trace.RoleResource} {
		for i, a := range slicex.Filter(actors, func(a trace.Actor) bool { return a.Role == role }) {
			if role == trace.RoleMonitor && i > 0 { // they rarely speak, so they share a lane
				b.lanes[a.Name] = len(b.Lanes) - 1
				b.Lanes[b.lanes[a.Name]].Name = i18n.New("sentinels", "哨兵")
				continue
			}
			b.lanes[a.Name] = add(Plain(a.Name), role)
		}
	}
}

// laneOf returns an actor's lane, or None for any other name.
func (b *builder) laneOf(name string) int {
	if lane, ok := b.lanes[name]; ok {
		return lane
	}
	if _, ok := b.timeline.Actor(name); ok {
		return b.crowd
	}
	return None
}

// sharesLane reports whether the lane's name does not identify the actor.
func (b *builder) sharesLane(name string) bool {
	lane := b.laneOf(name)
	return lane != None && (lane == b.crowd || b.Lanes[lane].Role == trace.RoleMonitor)
}

func (b *builder) followLanes() {
	for name, i := range b.lanes {
		if b.sharesLane(name) {
			continue
		}
		actor, _ := b.timeline.Actor(name)
		lane, a, state := &b.Lanes[i], &b.world.Actors[actor], b.timeline.State(b.world.Step, actor)
		process := a.State
		if process != trace.StatePaused && process != trace.StateCrashed {
			process = ""
		}
		lane.Status.Set(b.step, b.now.status(actor))
		verb, doing := action(a)
		lane.Verb.Set(b.step, Plain(verb))
		lane.Doing.Set(b.step, script(doing))
		lane.State.Set(b.step, process)
		lane.Until.Set(b.step, millis(b.deadline(a)))
		lane.Has.Set(b.step, b.has(state.Holding))
		lane.Side.Set(b.step, b.tracker.sides[name])
		lane.Woken.Set(b.step, b.now.woken(actor))
		lane.Mode.Set(b.step, b.now.mode(actor))
		lane.Shared.Set(b.step, b.now.reads(actor))
	}
	if b.crowd != None {
		b.followCrowd()
	}
}

// action returns the verb of a client's action, and its text. The text is empty for taking
// or releasing an ordinary lock, which the status and the lock line show, and for an action
// that its tags spell out.
func action(a *trace.ActorView) (verb, text string) {
	if a.Gone() || a.Action == nil {
		return "", ""
	}
	verb = a.Action.Verb
	if (verb == "acquire" || verb == "try" || verb == "release") && !namesMode(*a.Action) || verb == "lock-and-like" {
		return verb, ""
	}
	return verb, a.Doing
}

// has words a server's holding unless the lock line shows it already.
func (b *builder) has(h *timeline.ServerLocks) i18n.Text {
	switch {
	case h == nil:
		return i18n.Text{}
	case len(h.Owners) == 0:
		return number(h.Count)
	case len(b.timeline.Stores) > 1:
		return who(h.Owners)
	}
	return i18n.Text{}
}
