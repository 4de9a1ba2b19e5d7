package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/sentence"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// lanesOf returns the lanes without their holds, tags and transactions.
func lanesOf(x *index, rec *catalog.Recording, renewals renewals) []Lane {
	lanes := make([]Lane, len(x.lanes))
	for i, head := range x.lanes {
		lanes[i] = Lane{
			Name: head.name, Short: shortNames(x.lanes, i), Role: head.role, Plan: planOf(x, rec.Plans, i),
			Side: sidesOf(x, i), Value: valuesOf(x, i),
		}
		if alias := rec.Aliases[head.name.En]; alias != "" && head.role == trace.RoleClient {
			lanes[i].Name, lanes[i].Short = clipf("%s %s", "%s %s", head.name, alias), []i18n.Text{head.name}
		}
	}
	worded := make([]activity, len(lanes)) // an action lasts for many steps, and is worded once
	for step, now := range x.replay() {
		for i, head := range x.lanes {
			if i == x.crowd {
				lanes[i].followCrowd(step, now, x.members)
			}
			if head.actor == None {
				continue
			}
			lanes[i].follow(step, now, head.actor, renewals)
			if a := activityOf(&now.world.Actors[head.actor]); a != worded[i] {
				worded[i] = a
				lanes[i].Verb.Set(step, Plain(a.verb))
				lanes[i].Label.Set(step, Plain(a.label))
				lanes[i].Doing.Set(step, script(a.text))
			}
		}
	}
	return lanes
}

// follow records the state of the lane's actor after a step.
func (l *Lane) follow(step int, now *Present, actor int, renewals renewals) {
	a := &now.world.Actors[actor]
	l.Status.Set(step, now.status(actor))
	l.State.Set(step, halted(a.State))
	l.Until.Set(step, millis(renewals.deadline(a, now.world.Step)))
	l.Has.Set(step, has(now.timeline, now.world.Step, actor))
	l.Woken.Set(step, now.woken(actor))
	l.Mode.Set(step, now.mode(actor))
	l.Shared.Set(step, now.reads(actor))
}

// followCrowd records whether any member of a crowd works after a step.
func (l *Lane) followCrowd(step int, now *Present, members []int) {
	var doing i18n.Text
	if slices.ContainsFunc(members, func(i int) bool { return verbs.Has(now.world.Actors[i].Verb(), verbs.Works) }) {
		doing = i18n.New("work", "执行业务")
	}
	l.Doing.Set(step, doing)
	l.Verb.Set(step, doing)
}

// halted returns the state of a paused or crashed process, and "" for any other.
func halted(state trace.ActorState) trace.ActorState {
	if state == trace.StatePaused || state == trace.StateCrashed {
		return state
	}
	return ""
}

// planOf returns [Lane.Plan].
func planOf(x *index, plans map[string]string, lane int) i18n.Text {
	plan := func(actor int) string { return plans[x.tl.Header.Actors[actor].Name] }
	if lane == x.crowd {
		return clipf("%s", "%s", sentence.SharedScript(slicex.Map(x.members, plan)))
	}
	actor := x.lanes[lane].actor
	if actor == None {
		return i18n.Text{}
	}
	return script(plan(actor))
}

// sidesOf returns [Lane.Side].
func sidesOf(x *index, lane int) (sides Track[int]) {
	for step, e := range x.events {
		switch e.Fact.ID() {
		case "group-partition":
			for side, group := range e.Fact.Args() {
				for _, name := range names(group) {
					if i, own := x.ownLane(name); own && i == lane {
						sides.Set(step, side+1)
					}
				}
			}
		case "group-heal":
			sides.Set(step, 0)
		}
	}
	return sides
}

// primaryOf returns [Run.Primary].
func primaryOf(x *index) (lanes Track[int]) {
	for step, e := range x.events {
		if primary := x.tl.Tally(max(e.Step, 1)).Primary; primary != "" { // the first event names it
			lanes.Set(step, x.laneOf(primary))
		}
	}
	return lanes
}

// activity is a client's action as its script writes it.
type activity struct{ verb, text, label string }

// activityOf returns a client's action. Its text is empty for taking or releasing an ordinary lock,
// which the status and the lock line show, and for an action that its tags spell out.
func activityOf(a *trace.ActorView) activity {
	if a.Gone() || a.Action == nil {
		return activity{}
	}
	verb := a.Action.Verb
	onLock := verbs.Has(verb, verbs.Asks|verbs.Releases)
	if onLock && !namesMode(*a.Action) || verbs.Is(verb, verbs.LockAndLike) {
		return activity{verb: verb}
	}
	return activity{verb, a.Doing, a.Action.Label}
}

// has words a server's holding unless the lock line shows it already.
func has(tl *timeline.Timeline, event, server int) i18n.Text {
	switch h := tl.State(event, server).Holding; {
	case h == nil:
		return i18n.Text{}
	case len(h.Owners) == 0:
		return number(h.Count)
	case len(tl.Stores) > 1:
		return who(h.Owners)
	}
	return i18n.Text{}
}
