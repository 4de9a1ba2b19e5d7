package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// addVotes counts the servers that agree at one time, so that retries do not add up.
func (h *history) addVotes(e *trace.Event) {
	for _, holding := range e.Holdings {
		if h.owners[holding.Lock] == nil {
			h.owners[holding.Lock] = map[string]string{}
		}
		owners := h.owners[holding.Lock]
		if delete(owners, holding.Store); len(holding.Owners) != 1 {
			continue
		}
		client := holding.Owners[0]
		owners[holding.Store] = client
		agree := 0
		for _, owner := range owners {
			if owner == client {
				agree++
			}
		}
		if d := h.running(client); d != nil && agree > len(d.votes) {
			d.votes = append(d.votes, e.Step)
		}
	}
}

// votesHeadline shows the latest attempt to get a majority, until its client is gone or has
// lost that majority.
func votesHeadline(m moment) Headline {
	past, step, tally := m.past, m.world.Step, m.timeline.Tally(m.world.Step)
	if tally.Of < 2 {
		return Headline{}
	}
	h := Headline{Ask: i18n.New("Do enough servers agree?", "同意的服务器够多吗？"), Sides: []Side{
		{Tone: ToneTruth, Label: i18n.New("servers up", "在线的服务器"), Brief: i18n.New("up", "在线"), Value: clipf("%d of %d", "%d/%d", tally.Of-tally.Down, tally.Of)},
		{Tone: ToneTruth, Label: i18n.New("needed", "需要"), Value: number(tally.Quorum())},
	}}
	if i := slicex.LastIndex(past.actions, func(d deed) bool { return d.from <= step && d.asksForLock() }); i >= 0 {
		d := &past.actions[i]
		votes := min(len(upTo(d.votes, step, itself)), tally.Of)
		refused := d.endedBy(step) && d.outcome != "ok"
		if m.world.Gone(d.client) || votes >= tally.Quorum() && !refused && !slices.Contains(tally.Owners, d.client) {
			return Headline{}
		}
		h.Sides[0] = Side{
			Tone:  ToneBelief,
			Label: clipf("%s won", "%s 拿到", d.client),
			Value: clipf("%d of %d", "%d/%d", votes, tally.Of),
		}
		if h.Sign, h.Tone = compared(votes, tally.Quorum()); h.Sign == SignGreater {
			h.Tone = ToneGood
		}
		if d.endedBy(step) {
			value, tone := d.result()
			h.Sides = append(h.Sides, Side{
				Tone: tone, Label: i18n.New("the lock is", "加锁"), Brief: i18n.New("lock", "加锁"), Value: value,
			})
		}
	}
	return h
}
