package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// storeSide returns a side that quotes the trusted servers.
func (b *builder) storeSide(value i18n.Text) Side {
	s := Side{Tone: ToneTruth, Value: value}
	trusted := b.world.Trusted
	if b.world.At == 0 && b.headliner.trusted != nil {
		trusted = b.headliner.trusted
	}
	switch len(trusted) {
	case 0:
		s.Label, s.Brief = i18n.New("the store says", "存储中"), i18n.New("store", "存储")
	case 1:
		s.Label, s.Brief = clipf("%s says", "%s 中", trusted[0]), Plain(trusted[0])
	default:
		s.Label, s.Brief = i18n.New("the majority says", "多数服务器中"), i18n.New("majority", "多数派")
	}
	return s
}

// acting returns the clients that act as holders, rightly or not.
func (b *builder) acting() []string {
	return b.timeline.Holders(b.world.Step, timeline.HolderValid, timeline.HolderMistaken, timeline.HolderUnleased)
}

func (b *builder) lockHeadline() Headline {
	tally, believers := b.timeline.Tally(b.world.Step), b.acting()
	h := Headline{Ask: i18n.New("Who has the lock?", "谁持有锁？"), Sides: []Side{
		{Tone: ToneBelief, Label: i18n.New("the clients believe", "客户端认为"), Brief: i18n.New("clients say", "客户端"), Value: who(believers)},
		b.storeSide(who(tally.Owners)),
	}}
	if len(believers) == 0 {
		h.Sides[0].Label, h.Sides[0].Brief = i18n.New("the lock is claimed by", "自认持锁的"), i18n.New("claimed by", "自认持锁")
	}
	if len(b.timeline.Locks) > 1 {
		h.Ask = i18n.New("Who has one of the locks?", "谁持有其中的锁？")
	}
	belief, truth := &h.Sides[0], &h.Sides[1]
	h.Sign = b.compare(believers, &tally, truth)
	if workers := b.timeline.Holders(b.world.Step, timeline.HolderUnleased); len(workers) > 0 {
		belief.Label, belief.Brief = i18n.New("acting as holder", "仍按持有者行事"), i18n.New("at work", "在工作")
		truth.Note = clipf("%s works without a lease", "%s 仍在工作，已无租约", who(workers))
		if len(workers) > 1 {
			truth.Note = clipf("%s work without a lease", "%s 仍在工作，已无租约", both(workers))
		}
		if h.Sign = SignDiffer; slices.Equal(believers, tally.Owners) {
			h.Sign = SignUnsettled
		}
	}
	if mistaken := b.timeline.Holders(b.world.Step, timeline.HolderMistaken); len(mistaken) > 0 {
		h.Sign = SignDiffer
		if actor, _ := b.timeline.Actor(mistaken[0]); len(believers) == 1 && b.timeline.Superseded(b.world.Step, actor) {
			lease, _ := b.timeline.Lease(b.world.Step, actor)
			belief.Value, truth.Value = Plain(lease.Grant), Plain(tally.Grant)
		}
	}
	b.showMisuse(&h, believers, tally.Owners)
	h.Tone = map[string]string{SignAgree: ToneGood, SignDiffer: ToneWrong, SignUnsettled: ToneQuiet}[h.Sign]
	past := upTo(b.headliner.violations, b.world.Step, func(v trace.StepViolation) int { return v.Step })
	switch {
	case h.Sign != SignAgree || !truth.Note.IsZero():
	case len(believers) == 0 && len(past) > 0: // a free lock does not undo the damage
		h.Tone, truth.Note = ToneQuiet, clipf("earlier: %s", "此前：%s", damage(past[len(past)-1].Invariant))
	default:
		truth.Note = b.renewalNote(tally.Owners)
	}
	return h
}

// showMisuse marks a lock that is stuck, or that another client than its owner has just changed.
func (b *builder) showMisuse(h *Headline, believers, owners []string) {
	belief, truth := &h.Sides[0], &h.Sides[1]
	if len(owners) > 0 && b.stuck() {
		if h.Sign = SignDiffer; slices.Equal(believers, owners) {
			*belief = Side{Tone: ToneBelief, Label: i18n.New("using the lock", "在用锁的"), Brief: i18n.New("using it", "在用"), Value: who(nil)}
			truth.Note = clipf("%s does not release it", "%s 一直不释放", who(owners))
		} else if dead, ok := b.deadFor(owners[0]); ok && len(believers) == 0 {
			*belief = Side{Tone: ToneWrong, Label: clipf("%s has been dead for", "%s 已崩溃", owners[0]), Value: Plain(Rounded(dead))}
			belief.Brief, truth.Note = clipf("%s dead", "%s 已崩溃", owners[0]), i18n.Text{}
		} else if a, ok := b.world.Actor(owners[0]); ok && !a.Gone() && len(a.Beliefs) == 0 {
			truth.Note = clipf("%s does not know it", "%s 自己并不知道", a.Name)
		}
	}
	for _, v := range b.timeline.BrokenAt(b.world.Step) {
		var owner []string
		switch id := v.Fact.ID(); {
		case id == "taken-away" && h.Sign == SignDiffer:
			truth.Note = clipf("%s deleted %s's lock", "%s 删除了 %s 的锁", who(argument(v, 0)), who(argument(v, 2)))
			continue
		case id == "taken-away":
			h.Ask, belief.Label, owner = i18n.New("Whose lock is deleted?", "删的是谁的锁？"), i18n.New("deleted by", "删除者"), argument(v, 2)
		case id == "prolonged-by-other":
			h.Ask, belief.Label, owner = i18n.New("Whose lock is renewed?", "续的是谁的锁？"), i18n.New("renewed by", "续期者"), argument(v, 1)
		default:
			continue
		}
		h.Sign, *belief = SignDiffer, Side{Tone: ToneBelief, Label: belief.Label, Value: who(argument(v, 0))}
		*truth = Side{Tone: ToneTruth, Label: i18n.New("owned by", "持有者"), Value: who(owner)}
	}
}

// deadFor returns the milliseconds since a client with a lane of its own has crashed, if it has.
func (b *builder) deadFor(client string) (ms float64, ok bool) {
	lane, own := b.lanes[client]
	if !own || b.Lanes[lane].State.At(b.step-1) != trace.StateCrashed {
		return 0, false
	}
	states := b.Lanes[lane].State
	return millis(b.world.At) - b.Steps[states[len(states)-1].Step].At, true
}

// stuck reports whether a rule has found the lock abandoned, and no owner has changed since.
func (b *builder) stuck() bool {
	found := b.headliner.broken(0, b.world.Step, "eventual-release", "no-orphan", "nothing-left-behind")
	return len(found) > 0 && b.tracker.ownerChanged <= found[len(found)-1].Step
}

// compare completes the store's side and returns the sign, assuming that no client is mistaken.
func (b *builder) compare(believers []string, tally *timeline.Tally, truth *Side) string {
	switch {
	case b.clients.storage == inClients:
		*truth = Side{Tone: ToneTruth, Label: i18n.New("a lock allows", "锁只允许"), Value: i18n.New("one", "一个"), Note: i18n.New("no server is asked", "没有询问任何服务器")}
		if len(believers) > 1 {
			return SignDiffer
		}
		return ""
	case b.clients.storage == unseen:
		truth.Value, truth.Note = Plain("—"), i18n.New("no owner is recorded", "没有记录持有者")
		return ""
	case tally.Silent():
		truth.Value, truth.Note = Plain("—"), i18n.New("it is down", "已宕机")
		return SignUnsettled
	case b.clients.storage == byCount:
		truth.Value, truth.Note = clipf("%d taken", "已占 %d", tally.Count), i18n.New("a count without names", "只有计数，没有名字")
		if tally.Count != len(believers) {
			return SignUnsettled
		}
		return SignAgree
	case len(tally.Owners) == 0 && len(tally.Votes) > 0:
		votes := slicex.Map(tally.Votes, func(v trace.Vote) i18n.Text { return clipf("%s has %d", "%s 占 %d 台", v.Owner, v.Servers) })
		truth.Note = clipf("%s of %d", "%s，共 %d 台", some(votes), tally.Of)
		if undecided(&tally.Tally) {
			truth.Value, truth.Note = Plain("—"), clipf("%s; %d down", "%s，%d 台宕机", truth.Note, tally.Down)
			return SignUnsettled
		}
	case tally.Agree > 0:
		truth.Note = clipf("%d of %d servers", "%d/%d 台服务器", tally.Agree, tally.Of)
	case tally.Shared:
		truth.Note = i18n.New("they share it", "共同持有")
	}
	for _, owner := range tally.Owners {
		if a, ok := b.world.Actor(owner); ok && !slices.Contains(believers, owner) {
			truth.Note = unaware(a)
			return SignUnsettled
		}
	}
	sign, _ := equal(slices.Equal(believers, tally.Owners))
	return sign
}

// unaware explains why an owner does not count on its lock.
func unaware(a *trace.ActorView) i18n.Text {
	switch {
	case a.Gone():
		return clipf("%s is gone, its lock is not", "%s 已不在，锁还在", a.Name)
	case a.Performs("release"):
		return clipf("%s is releasing it", "%s 正在释放", a.Name)
	case a.Asks != "" || a.Performs("try") || a.Performs("acquire"):
		return clipf("%s has not been told yet", "%s 还不知道", a.Name)
	}
	return clipf("%s does not count on it", "%s 并不认为自己持有", a.Name)
}
