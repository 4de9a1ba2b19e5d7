package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// data tells whose write a resource has in the end, or which stale write it accepted on the way.
func (p *played) data() verdict {
	if len(p.writes) == 0 {
		return verdict{}
	}
	i := slices.IndexFunc(p.writes, func(w write) bool { return w.late && w.Accepted })
	if i < 0 {
		i = lastAccepted(p.writes, p.writes[0].Name)
	}
	if i == None {
		return verdict{}
	}
	w := &p.writes[i]
	v := verdict{ask: clipf("Which write does the %s keep?", "%s 留下的是哪次写入？", w.Name), wrong: w.late, step: w.step}
	if v.value, _ = w.content(); !w.late {
		v.step = p.writes[len(p.writes)-1].step
	} else if i != lastAccepted(p.writes, w.Name) {
		v.value = clipf("%s, for a time", "一度是 %s", v.value)
	}
	return v
}

func (p *played) stock() verdict {
	s, ok := p.sales(p.Len())
	if !ok {
		return verdict{}
	}
	for _, in := range p.Run.Incidents { // the buyer whom the data refuse
		if e := p.Trace.Event(p.Run.Steps[in.Step].Event); in.Told && e.Request().Purpose == trace.PurposeWrite &&
			fails(e) {
			s.changed = max(s.changed, e.Step)
		}
	}
	return verdict{
		ask: soldAsk, value: clipf("%d, from a stock of %d", "%d 件，库存原有 %d 件", s.sold, s.had),
		wrong: s.sold > s.had, step: max(s.changed, p.lastAnswer()),
	}
}

func (p *played) lostSales() verdict {
	s, ok := p.sales(p.Len())
	if !ok {
		return verdict{}
	}
	v := verdict{ask: i18n.New("Who is sent away while items are left?", "谁在还有货时被拒绝了？"), value: both(s.sentAway), step: max(s.changed, p.lastAnswer())}
	if broken := p.broken(0, p.Len(), "no-lost-sale"); len(broken) > 0 {
		v.wrong, v.step = true, broken[len(broken)-1].Step
	}
	return v
}

func (p *played) sum() verdict {
	t, ok := p.total(p.Len())
	if !ok || t.last == nil {
		return verdict{}
	}
	v := verdict{
		ask:   clipf("What is the %s in the end?", "%s 最后是多少？", t.name),
		value: number(t.is),
		wrong: t.is != t.wanted,
		step:  t.last.step,
	}
	if t.overwritten != "" {
		v.value, v.wrong = clipf("%d, without %s's update", "%d，丢了 %s 的更新", t.is, t.overwritten), true
	} else if v.wrong {
		v.value = clipf("%d instead of %d", "%d，本应是 %d", t.is, t.wanted)
	}
	return v
}

func (p *played) likes() verdict {
	n, since := p.copies(likesTable, p.Len())
	return p.once(likesAsk, n, since)
}

func (p *played) runs() verdict {
	n, since := p.jobRuns(p.Len())
	return p.once(runsAsk, n, since)
}

// once judges something that should happen exactly once, and did so n times by a step.
func (p *played) once(ask i18n.Text, n, since int) verdict {
	v := verdict{ask: ask, value: clipf("%d times", "%d 次", n), wrong: n != 1, step: since}
	if words := []i18n.Text{i18n.New("not at all", "一次也没有"), i18n.New("once", "一次"), i18n.New("twice", "两次")}; n < len(words) {
		v.value = words[n]
	}
	if n < 2 {
		v.step = p.Len()
	}
	return v
}
