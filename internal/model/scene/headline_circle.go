package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
)

var circleAsk = i18n.New("Who waits for whom?", "谁在等谁？")

func circleHeadline(m moment) Headline {
	if m.timeline.Subject != timeline.SubjectLock {
		return Headline{}
	}
	circle := lockCircle(m)
	h := Headline{Ask: circleAsk, Sign: SignDeadlock, Tone: ToneWrong}
	switch len(circle) {
	case 0:
		return noCircleHeadline(m)
	case 1:
		lock := i18n.New("the lock", "这把锁")
		h.Sides = []Side{
			{
				Tone:  ToneTruth,
				Label: clipf("%s holds", "%s 持有", circle[0]),
				Brief: clipf("%s has", "%s 持有", circle[0]),
				Value: lock,
			},
			{
				Tone:  ToneWrong,
				Label: clipf("%s waits for", "%s 在等", circle[0]),
				Brief: i18n.New("awaits", "在等"),
				Value: i18n.New("itself", "自己"),
			},
		}
		return h
	}
	for i, name := range circle[:min(len(circle), maxSides)] {
		h.Sides = append(h.Sides, Side{
			Tone: ToneWrong, Label: clipf("%s waits for", "%s 在等", name),
			Brief: clipf("%s awaits", "%s 等", name), Value: Plain(circle[(i+1)%len(circle)]),
		})
	}
	return h
}

// noCircleHeadline lists holders and waiters. It leaves a mistaken client, an owner that is
// gone and a store that is down to the headline that can explain them.
func noCircleHeadline(m moment) Headline {
	tally, holders, waiters := m.timeline.Tally(m.world.Step), acting(m), m.world.Waiters()
	if m.timeline.ContradictedSince(m.world.Step) > 0 || tally.Silent() ||
		slices.ContainsFunc(tally.Owners, m.world.Gone) {
		return Headline{}
	}
	for _, owner := range tally.Owners {
		if !slices.Contains(holders, owner) { // its grant or its release is on the way
			holders = append(holders, owner)
			waiters = slices.DeleteFunc(waiters, func(name string) bool { return name == owner })
		}
	}
	slices.Sort(holders)
	return Headline{
		Ask:   circleAsk,
		Sides: []Side{{Tone: ToneTruth, Label: i18n.New("holding", "持有"), Value: who(holders)}, waitingSide(waiters)},
	}
}

// lockCircle returns holders of which each waits for a lock of the next, or nil. An attempt
// counts once it has been answered, and only if it lasts until a rule finds it stuck.
func lockCircle(m moment) []string {
	past, step := m.past, m.world.Step
	if len(past.violations) == 0 {
		return nil
	}
	blockers := map[string][]string{}
	var stuck []string
	for i := range m.world.Actors {
		a := &m.world.Actors[i]
		owners := blockersOf(past, m.world, a)
		if owners == nil {
			continue
		}
		d := past.latest(a.Name, step, (*deed).waits)
		if len(past.broken(d.from, d.reached(horizon(m)), "no-deadlock", "no-orphan")) == 0 {
			continue
		}
		stuck, blockers[a.Name] = append(stuck, a.Name), owners
	}
	for _, start := range stuck {
		var way []string
		for name := start; !slices.Contains(way, name); {
			next := slices.IndexFunc(blockers[name], func(other string) bool { return blockers[other] != nil })
			if next < 0 {
				break
			}
			if way, name = append(way, name), blockers[name][next]; name == start {
				return way
			}
		}
	}
	return nil
}
