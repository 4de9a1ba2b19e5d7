package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
)

var queriesAsk = i18n.New("How often is the database queried?", "数据库被查了几次？")

var seatAsk = i18n.New("How often is the seat sold?", "这个座位卖了几次？")

// queriesHeadline counts the rebuilds of a cache entry, each of which is a piece of work.
func queriesHeadline(m moment) Headline {
	n, _ := m.past.jobRuns(m.world.Step)
	h := onceHeadline(m, n, queriesAsk, i18n.New("queries", "查库次数"), i18n.Text{})
	h.Sides[1].Label, h.Sides[1].Note = i18n.New("needed", "只需"), i18n.Text{}
	return h
}

func (p *played) queries() verdict {
	n, since := p.jobRuns(p.Len())
	return p.once(queriesAsk, n, since)
}

// seatBuyers returns the clients to which the seat has been sold, and the step of the last sale.
func (h *history) seatBuyers(step int) (buyers []string, since int) {
	for _, c := range changesUpTo(h.seatSales, step) {
		buyers, since = append(buyers, c.Fact.Args()[0].String()), c.step
	}
	return buyers, since
}

// refunded returns the clients whose booking has ended in a refund.
func (h *history) refunded(step int) []string {
	var clients []string
	for _, d := range h.actions {
		if d.Verb == "book" && d.outcome == "rejected" && d.endedBy(step) {
			clients = append(clients, d.client)
		}
	}
	return slicex.Unique(clients)
}

func seatHeadline(m moment) Headline {
	buyers, _ := m.past.seatBuyers(m.world.Step)
	h := onceHeadline(m, len(buyers), seatAsk, i18n.New("tickets sold", "已售票数"), i18n.New("sold", "已售"))
	h.Sides[1].Label, h.Sides[1].Note = i18n.New("seats", "座位数"), i18n.Text{}
	if refunded := m.past.refunded(m.world.Step); len(refunded) > 0 {
		h.Sides[1].Note = clipf("refunded: %s", "已退款：%s", both(refunded))
	} else if len(buyers) > 0 {
		h.Sides[1].Note = clipf("sold to %s", "卖给了 %s", both(buyers))
	}
	return h
}

func (p *played) seat() verdict {
	buyers, since := p.seatBuyers(p.Len())
	v := p.once(seatAsk, len(buyers), since)
	if refunded := p.refunded(p.Len()); len(refunded) == 1 {
		v.value = clipf("%s, and %s is refunded", "%s，%s 得到退款", v.value, refunded[0])
	}
	return v
}

// wasRejected reports whether a write of an action has been rejected by a step.
func (h *history) wasRejected(d *deed, step int) bool {
	return slices.ContainsFunc(h.writesUpTo(step), func(w write) bool {
		return w.client == d.client && w.step > d.from && !w.Accepted
	})
}
