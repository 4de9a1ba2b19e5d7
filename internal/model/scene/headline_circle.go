package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

var circleAsk = i18n.New("Who waits for whom?", "谁在等谁？")

func (b *builder) circleHeadline() Headline {
	if b.timeline.Subject != timeline.SubjectLock {
		return Headline{}
	}
	circle := b.lockCircle()
	h := Headline{Ask: circleAsk, Sign: SignDeadlock, Tone: ToneWrong}
	switch len(circle) {
	case 0:
		return b.noCircleHeadline()
	case 1:
		lock := i18n.New("the lock", "这把锁")
		h.Sides = []Side{
			{Tone: ToneTruth, Label: clipf("%s holds", "%s 持有", circle[0]), Brief: clipf("%s has", "%s 持有", circle[0]), Value: lock},
			{Tone: ToneWrong, Label: clipf("%s waits for", "%s 在等", circle[0]), Brief: i18n.New("awaits", "在等"), Value: i18n.New("itself", "自己")},
		}
		return h
	}
	for i, name := range circle[:min(len(circle), maxSides)] {
		h.Sides = append(h.Sides, Side{
			Tone: ToneWrong, Label: clipf("%s waits for", "%s 在等", name), Brief: clipf("%s awaits", "%s 等", name), Value: Plain(circle[(i+1)%len(circle)]),
		})
	}
	return h
}

// noCircleHeadline lists holders and waiters. It leaves a mistaken client, an owner that is
// gone and a store that is down to the headline that can explain them.
func (b *builder) noCircleHeadline() Headline {
	tally, holders, waiters := b.timeline.Tally(b.world.Step), b.acting(), b.world.Waiters()
	if b.timeline.ContradictedSince(b.world.Step) > 0 || tally.Silent() || slices.ContainsFunc(tally.Owners, b.world.Gone) {
		return Headline{}
	}
	for _, owner := range tally.Owners {
		if !slices.Contains(holders, owner) { // its grant or its release is on the way
			holders, waiters = append(holders, owner), slices.DeleteFunc(waiters, func(name string) bool { return name == owner })
		}
	}
	slices.Sort(holders)
	return Headline{Ask: circleAsk, Sides: []Side{{Tone: ToneTruth, Label: i18n.New("holding", "持有"), Value: who(holders)}, waitingSide(waiters)}}
}

// lockCircle returns holders of which each waits for a lock of the next, or nil. An attempt
// counts once it has been answered, and only if it lasts until a rule finds it stuck.
func (b *builder) lockCircle() []string {
	past, step := b.headliner, b.world.Step
	if len(past.violations) == 0 {
		return nil
	}
	blockers := map[string][]string{}
	var stuck []string
	for i := range b.world.Actors {
		a := &b.world.Actors[i]
		if a.Asks == "" || a.Gone() || len(a.Beliefs) == 0 {
			continue
		}
		d := past.latest(a.Name, step, (*deed).waits)
		if d == nil || d.answered == 0 || d.answered > step || len(past.broken(d.from, d.reached(b.horizon()), "no-deadlock", "no-orphan")) == 0 {
			continue
		}
		owners := b.world.Tally(a.Asks).Owners
		if own, ok := a.Belief(a.Asks); ok && own.Shared {
			owners = slices.DeleteFunc(slices.Clone(owners), func(name string) bool { return name == a.Name })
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

// noteRefusedWait keeps the sessions as they would be with the wait that e refuses, because it
// would close a circle. MySQL does so at once, so no state of the run contains that circle.
func (b *builder) noteRefusedWait(e *trace.Event) {
	b.headliner.refused = nil
	if e.Kind != trace.KindExec || e.ShortReply.ID() != "reply-deadlock" {
		return
	}
	sessions := b.clients.sessionsIn(&b.world)
	victim := slices.IndexFunc(sessions, func(s trace.SessionChange) bool { return s.Actor == e.Peer && s.Store == e.Actor })
	if victim < 0 || sessions[victim].Waits != "" {
		return
	}
	v, named := &sessions[victim], false
	for _, s := range sessions {
		if named || s.Name == v.Name || !waitsFor(sessions, &s, v.Name) {
			continue
		}
		for i, held := range s.Holds {
			v.Waits, v.WaitFact, v.For = held, heldFact(&s, i), []string{s.Name}
			if args := v.WaitFact.Args(); len(args) == 1 && slices.Contains(e.Sent().Args, args[0].String()) {
				named = true
				break
			}
		}
	}
	if v.Waits != "" {
		b.headliner.refused = sessions
	}
}

// waitsFor reports whether a session waits for the named one, directly or through others.
func waitsFor(sessions []trace.SessionChange, s *trace.SessionChange, target string) bool {
	seen := map[string]bool{}
	for todo := slices.Clone(s.For); len(todo) > 0 && !seen[target]; todo = todo[1:] {
		if name := todo[0]; !seen[name] {
			seen[name] = true
			todo = append(todo, findSession(sessions, s.Store, name).For...)
		}
	}
	return seen[target]
}

// findSession returns the zero value for an unknown session.
func findSession(sessions []trace.SessionChange, store, name string) trace.SessionChange {
	return slicex.Find(sessions, func(s trace.SessionChange) bool { return s.Store == store && s.Name == name })
}
