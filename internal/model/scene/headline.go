package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

func (b *builder) headline() Headline {
	switch {
	case b.woken > 0 && slices.Contains(b.line.Header.Checks, "no-herd"):
		return Headline{
			Ask: Text{"The lock is free. Who is woken, and who can get it?", "锁空闲了。唤醒几个，几个能拿到？"},
			Sides: []Side{
				{Tone: "belief", Label: Text{"woken", "被唤醒"}, Value: number(b.woken)},
				{Tone: "truth", Label: Text{"can get it", "能拿到"}, Value: number(1)},
			},
			Sign: sign(b.woken == 1),
		}
	case b.line.Subject == timeline.SubjectRows:
		return b.rowsHeadline()
	case b.line.Subject == timeline.SubjectCount:
		return b.countHeadline()
	case b.line.Subject == timeline.SubjectNone:
		return b.dataHeadline()
	}
	return b.lockHeadline()
}

func sign(agree bool) string {
	if agree {
		return "="
	}
	return "≠"
}

// claim returns an actor's claim. A client that stops in the instant in which its lease ends
// does not count as working without one; a client that writes after its lease does.
func (b *builder) claim(actor int) timeline.Claim {
	claim := b.line.State(b.world.Step, actor).Claim
	if claim == timeline.ClaimNone && b.writesLate(actor) {
		return timeline.ClaimWorks
	}
	if claim != timeline.ClaimWorks {
		return claim
	}
	before, after := b.line.Trace.StepBefore(b.world.At-1), b.line.Trace.StepBefore(b.world.At)
	if b.line.State(before, actor).Claim != claim && b.line.State(after, actor).Claim != claim {
		return timeline.ClaimNone
	}
	return claim
}

var writingVerbs = []string{"write", "take", "change"}

// writesLate reports whether a client that has had a lease is changing a resource, or begins
// to in the next event. The latter keeps its bar whole between the work and the write.
func (b *builder) writesLate(actor int) bool {
	if lease, _ := b.line.Lease(b.world.Step, actor); lease == (timeline.Lease{}) {
		return false
	}
	a := &b.world.Actors[actor]
	if b.world.Step < b.line.Len() {
		next := b.line.Trace.Event(b.world.Step + 1)
		if next.Kind == trace.KindCall && next.Actor == a.Name && next.At == b.world.At {
			return slices.Contains(writingVerbs, next.Act().Verb)
		}
	}
	return slices.ContainsFunc(writingVerbs, a.Performs)
}

// claimants returns the clients that make one of the claims.
func (b *builder) claimants(claims ...timeline.Claim) (names []string) {
	for i, a := range b.line.Header.Actors {
		if slices.Contains(claims, b.claim(i)) {
			names = append(names, a.Name)
		}
	}
	return names
}

func (b *builder) speaker() Text {
	switch len(b.world.Trusted) {
	case 0:
		return Text{"the store says", "存储中"}
	case 1:
		return say("%s says", "%s 中", b.world.Trusted[0])
	}
	return Text{"the majority says", "多数服务器中"}
}

func (b *builder) lockHeadline() Headline {
	tally := b.line.Tally(b.world.Step)
	believers := b.claimants(timeline.ClaimHolds, timeline.ClaimDenied, timeline.ClaimWorks)
	h := Headline{Ask: Text{"Who has the lock?", "谁持有锁？"}, Sides: []Side{
		{Tone: "belief", Label: Text{"the clients believe", "客户端认为"}, Value: who(believers)},
		{Tone: "truth", Label: b.speaker(), Value: who(tally.Owners)},
	}}
	if len(b.line.Locks) > 1 {
		h.Ask = Text{"Who has one of the locks?", "谁持有其中的锁？"}
	}
	belief, truth := &h.Sides[0], &h.Sides[1]
	h.Sign = b.compare(believers, &tally, truth)
	if workers := b.claimants(timeline.ClaimWorks); len(workers) > 0 {
		belief.Label = Text{"acting as holder", "仍按持有者行事"}
		belief.Note = say("%s: working without a lease", "%s 仍在工作，已无租约", who(workers))
		if !slices.Equal(believers, tally.Owners) {
			h.Sign = "≠"
		}
	}
	if denied := b.claimants(timeline.ClaimDenied); len(denied) > 0 {
		h.Sign = "≠"
		if actor, _ := b.line.Actor(denied[0]); len(believers) == 1 && b.line.Superseded(b.world.Step, actor) {
			lease, _ := b.line.Lease(b.world.Step, actor)
			belief.Value, truth.Value = Plain(lease.Grant), Plain(tally.Grant)
		}
	}
	return h
}

// compare completes the store's side and returns the sign, assuming that no claim is denied.
func (b *builder) compare(believers []string, tally *timeline.Tally, truth *Side) string {
	switch {
	case b.keeping == inClients:
		*truth = Side{"truth", Text{"a lock allows", "锁只允许"}, Text{"one", "一个"}, Text{"no server is asked", "没有询问任何服务器"}}
		if len(believers) > 1 {
			return "≠"
		}
		return ""
	case b.keeping == unseen:
		truth.Value, truth.Note = Plain("—"), Text{"no owner is recorded", "没有记录持有者"}
		return ""
	case tally.Silent():
		truth.Value, truth.Note = Plain("—"), Text{"it is down", "已宕机"}
		return "…"
	case b.keeping == byCount:
		truth.Value, truth.Note = say("%d taken", "已占 %d", tally.Count), Text{"a count without names", "只有计数，没有名字"}
		if tally.Count != len(believers) {
			return "…"
		}
		return "="
	case len(tally.Owners) == 0 && len(tally.Votes) > 0:
		var votes []Text
		for _, v := range tally.Votes {
			votes = append(votes, say("%s has %d", "%s 占 %d 台", v.Owner, v.Servers))
		}
		truth.Note = say("%s of %d", "%s，共 %d 台", some(votes), tally.Of)
		if undecided(&tally.Tally) {
			truth.Value, truth.Note = Plain("—"), say("%s; %d down", "%s，%d 台宕机", truth.Note, tally.Down)
			return "…"
		}
	case tally.Agree > 0:
		truth.Note = say("%d of %d servers", "%d/%d 台服务器", tally.Agree, tally.Of)
	case tally.Shared:
		truth.Note = Text{"they share it", "共同持有"}
	}
	for _, owner := range tally.Owners {
		if a, ok := b.world.Actor(owner); ok && !slices.Contains(believers, owner) {
			truth.Note = unaware(a)
			return "…"
		}
	}
	return sign(slices.Equal(believers, tally.Owners))
}

// unaware explains why an owner does not count on its lock.
func unaware(a *trace.ActorView) Text {
	switch {
	case a.Gone():
		return say("%s is gone, but its lock is not", "%s 已不在，锁还在", a.Name)
	case a.Performs("release"):
		return say("%s is releasing it", "%s 正在释放", a.Name)
	case a.Asks != "" || a.Performs("try") || a.Performs("acquire"):
		return say("%s has not been told yet", "%s 还不知道", a.Name)
	}
	return say("%s does not count on it", "%s 并不认为自己持有", a.Name)
}

func (b *builder) countHeadline() Headline {
	waiting := 0
	for i := range b.world.Actors {
		if a := &b.world.Actors[i]; a.Performs("await") || a.Asks != "" {
			waiting++
		}
	}
	return Headline{Ask: Text{"How many wait, and what is the count?", "几个在等待，计数是多少？"}, Sides: []Side{
		{Tone: "belief", Label: Text{"waiting", "等待中"}, Value: number(waiting)},
		{Tone: "truth", Label: b.speaker(), Value: number(b.line.Tally(b.world.Step).Count)},
	}}
}

// overwrite is a write that was computed from an earlier read.
type overwrite struct{ writer, key, read, found string }

// noteWrite must see the world before e.
func (b *builder) noteWrite(e *trace.Event) {
	if e.Write == nil || e.Write.From == "" {
		return
	}
	if k, ok := b.world.Keys[trace.KeyID{Store: e.Actor, Key: e.Write.Name}]; ok {
		b.write = &overwrite{e.Peer, k.Key, e.Write.From, k.Value}
	}
}

// dataHeadline serves runs without a lock, where a client's belief is the value it has read.
func (b *builder) dataHeadline() Headline {
	if w := b.write; w != nil {
		return Headline{Ask: say("What was %s before this write?", "这次写入前，%s 是多少？", w.key), Sign: sign(w.read == w.found), Sides: []Side{
			{Tone: "belief", Label: say("%s believes", "%s 认为", w.writer), Value: Plain(w.read)},
			{Tone: "truth", Label: Text{"it really was", "实际是"}, Value: Plain(w.found)},
		}}
	}
	h := Headline{Ask: Text{"There is no lock. What is stored?", "这里没有锁。数据是什么？"}}
	for _, i := range b.Contents.At(b.step).Keys {
		if k := b.Keys[i]; !k.Deleted && len(h.Sides) < 2 {
			h.Sides = append(h.Sides, Side{Tone: "truth", Label: k.Name, Value: k.Value})
		}
	}
	if h.Sides == nil {
		h.Sides = []Side{{Tone: "truth", Label: b.speaker(), Value: Text{"nothing", "空"}}}
	}
	return h
}
