package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Headline answers the lesson's question at one step.
type Headline struct {
	Ask   i18n.Text `json:"ask"`
	Sides []Side    `json:"sides"` // one to four
	// Sign stands between the first two sides, and SignDeadlock between all. It may be empty.
	Sign string `json:"sign,omitempty"`
	// Tone is that of the sign: ToneGood if all is well, ToneWrong if not, else ToneQuiet or empty.
	Tone string `json:"tone,omitempty"`
}

// The signs of a headline.
const (
	SignAgree     = "="
	SignDiffer    = "≠"
	SignLess      = "<"
	SignGreater   = ">"
	SignUnsettled = "…"
	SignDeadlock  = "⇄"
)

// The tones, which views show as colours.
const (
	ToneBelief = "belief" // what a client believes
	ToneTruth  = "truth"  // what a server says
	ToneGood   = "good"
	ToneWrong  = "wrong"
	ToneFault  = "fault"
	ToneQuiet  = "quiet"
)

// Side is one column of a headline.
type Side struct {
	Tone  string    `json:"tone"`
	Label i18n.Text `json:"label"`
	Brief i18n.Text `json:"brief,omitzero"` // a shorter label, if there is one
	Value i18n.Text `json:"value"`
	Note  i18n.Text `json:"note,omitzero"`
	// Chips, if any, show Value piece by piece, such as one for each permit.
	Chips []Chip `json:"chips,omitempty"`
}

// Chip is one piece of a side's value.
type Chip struct {
	Tone string    `json:"tone"`
	Text i18n.Text `json:"text"`
}

// headliner holds what the headlines must remember of earlier events.
type headliner struct {
	write *overwrite // in this instant
}

// startHeadlines is called before the first event.
func (b *builder) startHeadlines() { b.headliner = headliner{} }

func (b *builder) headline() Headline {
	switch {
	case b.woken > 0 && slices.Contains(b.timeline.Header.Checks, "no-herd"):
		return Headline{
			Ask: i18n.New("The lock is free. Who is woken, and who can get it?", "锁空闲了。唤醒几个，几个能拿到？"),
			Sides: []Side{
				{Tone: "belief", Label: i18n.New("woken", "被唤醒"), Value: number(b.woken)},
				{Tone: "truth", Label: i18n.New("can get it", "能拿到"), Value: number(1)},
			},
			Sign: sign(b.woken == 1),
		}
	case b.timeline.Subject == timeline.SubjectRows:
		return b.rowsHeadline()
	case b.timeline.Subject == timeline.SubjectCount:
		return b.countHeadline()
	case b.timeline.Subject == timeline.SubjectNone:
		return b.dataHeadline()
	}
	return b.lockHeadline()
}

func sign(agree bool) string {
	if agree {
		return SignAgree
	}
	return SignDiffer
}

func (b *builder) storeLabel() i18n.Text {
	switch len(b.world.Trusted) {
	case 0:
		return i18n.New("the store says", "存储中")
	case 1:
		return clipf("%s says", "%s 中", b.world.Trusted[0])
	}
	return i18n.New("the majority says", "多数服务器中")
}

func (b *builder) lockHeadline() Headline {
	tally := b.timeline.Tally(b.world.Step)
	believers := b.timeline.Holders(b.world.Step, timeline.HolderValid, timeline.HolderMistaken, timeline.HolderUnleased)
	h := Headline{Ask: i18n.New("Who has the lock?", "谁持有锁？"), Sides: []Side{
		{Tone: "belief", Label: i18n.New("the clients believe", "客户端认为"), Value: who(believers)},
		{Tone: "truth", Label: b.storeLabel(), Value: who(tally.Owners)},
	}}
	if len(b.timeline.Locks) > 1 {
		h.Ask = i18n.New("Who has one of the locks?", "谁持有其中的锁？")
	}
	belief, truth := &h.Sides[0], &h.Sides[1]
	h.Sign = b.compare(believers, &tally, truth)
	if workers := b.timeline.Holders(b.world.Step, timeline.HolderUnleased); len(workers) > 0 {
		belief.Label = i18n.New("acting as holder", "仍按持有者行事")
		belief.Note = clipf("%s: working without a lease", "%s 仍在工作，已无租约", who(workers))
		if !slices.Equal(believers, tally.Owners) {
			h.Sign = SignDiffer
		}
	}
	if mistaken := b.timeline.Holders(b.world.Step, timeline.HolderMistaken); len(mistaken) > 0 {
		h.Sign = SignDiffer
		if actor, _ := b.timeline.Actor(mistaken[0]); len(believers) == 1 && b.timeline.Superseded(b.world.Step, actor) {
			lease, _ := b.timeline.Lease(b.world.Step, actor)
			belief.Value, truth.Value = Plain(lease.Grant), Plain(tally.Grant)
		}
	}
	return h
}

// compare completes the store's side and returns the sign, assuming that no client is mistaken.
func (b *builder) compare(believers []string, tally *timeline.Tally, truth *Side) string {
	switch {
	case b.storage == inClients:
		*truth = Side{Tone: "truth", Label: i18n.New("a lock allows", "锁只允许"), Value: i18n.New("one", "一个"), Note: i18n.New("no server is asked", "没有询问任何服务器")}
		if len(believers) > 1 {
			return SignDiffer
		}
		return ""
	case b.storage == unseen:
		truth.Value, truth.Note = Plain("—"), i18n.New("no owner is recorded", "没有记录持有者")
		return ""
	case tally.Silent():
		truth.Value, truth.Note = Plain("—"), i18n.New("it is down", "已宕机")
		return SignUnsettled
	case b.storage == byCount:
		truth.Value, truth.Note = clipf("%d taken", "已占 %d", tally.Count), i18n.New("a count without names", "只有计数，没有名字")
		if tally.Count != len(believers) {
			return SignUnsettled
		}
		return SignAgree
	case len(tally.Owners) == 0 && len(tally.Votes) > 0:
		var votes []i18n.Text
		for _, v := range tally.Votes {
			votes = append(votes, clipf("%s has %d", "%s 占 %d 台", v.Owner, v.Servers))
		}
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
	return sign(slices.Equal(believers, tally.Owners))
}

// unaware explains why an owner does not count on its lock.
func unaware(a *trace.ActorView) i18n.Text {
	switch {
	case a.Gone():
		return clipf("%s is gone, but its lock is not", "%s 已不在，锁还在", a.Name)
	case a.Performs("release"):
		return clipf("%s is releasing it", "%s 正在释放", a.Name)
	case a.Asks != "" || a.Performs("try") || a.Performs("acquire"):
		return clipf("%s has not been told yet", "%s 还不知道", a.Name)
	}
	return clipf("%s does not count on it", "%s 并不认为自己持有", a.Name)
}

func (b *builder) countHeadline() Headline {
	waiting := 0
	for i := range b.world.Actors {
		if a := &b.world.Actors[i]; a.Performs("await") || a.Asks != "" {
			waiting++
		}
	}
	return Headline{Ask: i18n.New("How many wait, and what is the count?", "几个在等待，计数是多少？"), Sides: []Side{
		{Tone: "belief", Label: i18n.New("waiting", "等待中"), Value: number(waiting)},
		{Tone: "truth", Label: b.storeLabel(), Value: number(b.timeline.Tally(b.world.Step).Count)},
	}}
}

// overwrite is a write that was computed from an earlier read.
type overwrite struct{ writer, key, read, found string }

// noteForHeadline sees every event, and the world before it.
func (b *builder) noteForHeadline(e *trace.Event) {
	if e.At != b.world.At {
		b.headliner.write = nil
	}
	if e.Write == nil || e.Write.From == "" {
		return
	}
	if k, ok := b.world.Keys[trace.KeyID{Store: e.Actor, Key: e.Write.Name}]; ok {
		b.headliner.write = &overwrite{e.Peer, k.Key, e.Write.From, k.Value}
	}
}

// dataHeadline serves runs without a lock, where a client's belief is the value it has read.
func (b *builder) dataHeadline() Headline {
	if w := b.headliner.write; w != nil {
		return Headline{Ask: clipf("What was %s before this write?", "这次写入前，%s 是多少？", w.key), Sign: sign(w.read == w.found), Sides: []Side{
			{Tone: "belief", Label: clipf("%s believes", "%s 认为", w.writer), Value: Plain(w.read)},
			{Tone: "truth", Label: i18n.New("it really was", "实际是"), Value: Plain(w.found)},
		}}
	}
	h := Headline{Ask: i18n.New("There is no lock. What is stored?", "这里没有锁。数据是什么？")}
	for _, i := range b.Contents.At(b.step).Keys {
		if k := b.Keys[i]; !k.Deleted && len(h.Sides) < 2 {
			h.Sides = append(h.Sides, Side{Tone: "truth", Label: k.Name, Value: k.Value})
		}
	}
	if h.Sides == nil {
		h.Sides = []Side{{Tone: "truth", Label: b.storeLabel(), Value: i18n.New("nothing", "空")}}
	}
	return h
}
