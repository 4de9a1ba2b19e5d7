package scene

import (
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

func (b *builder) addLanes() {
	b.lanes, b.crowd, b.Home = map[string]int{}, None, None
	byRole := map[trace.Role][]string{}
	for _, a := range b.line.Header.Actors {
		byRole[a.Role] = append(byRole[a.Role], a.Name)
	}
	add := func(name Text, role trace.Role) int {
		b.Lanes = append(b.Lanes, Lane{Name: name, Role: role})
		return len(b.Lanes) - 1
	}
	var crowd []string
	soloists := b.soloists(byRole[trace.RoleClient])
	for _, name := range byRole[trace.RoleClient] {
		if soloists[name] {
			b.lanes[name] = add(Plain(name), trace.RoleClient)
		} else {
			crowd = append(crowd, name)
		}
	}
	if len(crowd) > 0 {
		b.crowd = add(Plain(crowd[0]+" … "+crowd[len(crowd)-1]), RoleCrowd)
	}
	if len(b.line.Stores) > 0 {
		b.Home = len(b.Lanes)
	}
	if len(b.line.Stores) > 1 {
		add(Text{"free", "空闲"}, RoleFree)
	}
	for _, role := range []trace.Role{trace.RoleStore, trace.RoleMonitor, trace.RoleResource} {
		for i, name := range byRole[role] {
			if role == trace.RoleMonitor && i > 0 { // they rarely speak, so they share a lane
				b.lanes[name] = len(b.Lanes) - 1
				b.Lanes[b.lanes[name]].Name = Text{"sentinels", "哨兵"}
				continue
			}
			b.lanes[name] = add(Plain(name), role)
		}
	}
}

// laneOf returns an actor's lane, or None for any other name.
func (b *builder) laneOf(name string) int {
	if lane, ok := b.lanes[name]; ok {
		return lane
	}
	if _, ok := b.line.Actor(name); ok {
		return b.crowd
	}
	return None
}

// sharesLane reports whether the lane's name does not identify the actor.
func (b *builder) sharesLane(name string) bool {
	lane := b.laneOf(name)
	return lane != None && (lane == b.crowd || b.Lanes[lane].Role == trace.RoleMonitor)
}

var bars = map[timeline.Claim]Bar{
	timeline.ClaimHolds: BarHolds, timeline.ClaimDenied: BarWrong, timeline.ClaimWorks: BarWorks,
}

func (b *builder) followLanes() {
	blocked := map[string]bool{}
	for _, s := range b.world.Sessions {
		blocked[s.Actor] = blocked[s.Actor] || s.Waits != ""
	}
	for name, i := range b.lanes {
		if b.sharesLane(name) {
			continue
		}
		actor, _ := b.line.Actor(name)
		lane, a, state := &b.Lanes[i], &b.world.Actors[actor], b.line.State(b.world.Step, actor)
		bar, doing, process := bars[b.claim(actor)], a.Doing, a.State
		if a.Gone() {
			doing = ""
		} else if bar == "" && (a.Asks != "" || blocked[name] || a.Performs("await")) {
			bar = BarWaits
		}
		if process != trace.StatePaused && process != trace.StateCrashed {
			process = ""
		}
		lane.Bar.Set(b.step, bar)
		lane.Doing.Set(b.step, Plain(doing))
		lane.State.Set(b.step, process)
		lane.Until.Set(b.step, millis(deadline(a)))
		lane.Has.Set(b.step, b.has(state.Holding))
	}
	if b.crowd != None {
		b.Waiting.Set(b.step, int(b.line.Counts(b.world.Step).Waiting))
		b.Woken.Set(b.step, b.woken)
	}
}

// deadline returns the earliest end of a client's leases, or 0.
func deadline(a *trace.ActorView) (until int64) {
	for _, belief := range a.Beliefs {
		if until == 0 || belief.Until != 0 && belief.Until < until {
			until = belief.Until
		}
	}
	return until
}

// has words a server's holding unless the lock line shows it already.
func (b *builder) has(h *timeline.Holding) Text {
	switch {
	case h == nil:
		return Text{}
	case len(h.Owners) == 0:
		return number(h.Count)
	case len(b.line.Stores) > 1:
		return who(h.Owners)
	}
	return Text{}
}
