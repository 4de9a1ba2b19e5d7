package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
)

// crashDuring returns the step at which the lock's owner dies while d waits, or 0. d may be nil.
func (h *history) crashDuring(d *deed) int {
	if d == nil {
		return 0
	}
	for i := range h.actions {
		other := &h.actions[i]
		during := other.cut > d.from && other.cut < d.reached(h.Len())
		if during && slices.Contains(h.Tally(other.cut).Owners, other.client) {
			return other.cut
		}
	}
	return 0
}

func outageAsk(client string) i18n.Text {
	return clipf("How long does %s wait after the crash?", "崩溃之后，%s 还要等多久？", client)
}

// outageHeadline is [waitHeadline] with a clock that starts at the holder's crash, if the run has one.
func outageHeadline(m moment) Headline {
	h, past, client := waitHeadline(m), m.past, m.topic.client
	d := past.longestWait(client, past.Len())
	crash := past.crashDuring(d)
	if crash == 0 {
		return h
	}
	h.Ask = outageAsk(client)
	waited := &h.Sides[0]
	waited.Label, waited.Brief = clipf("%s's wait since the crash", "崩溃后 %s 等了", client), i18n.New("since the crash", "崩溃后")
	if step := m.world.Step; step < crash {
		waited.Tone, waited.Value = ToneQuiet, Plain("—")
	} else {
		waited.Value = span(past.At(d.reached(step)) - past.At(crash))
	}
	return h
}

// outage is [played.waited], counted from the holder's crash if the run has one.
func (p *played) outage() verdict {
	d := p.longestWait(p.about, p.Len())
	if crash := p.crashDuring(d); crash > 0 {
		return p.waitVerdict(d, outageAsk(p.about), p.At(d.reached(p.Len()))-p.At(crash))
	}
	return p.waited()
}
