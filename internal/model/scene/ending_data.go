package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// data reports whose write a resource has in the end, or which stale write it accepted on the way.
func (p *endingRun) data() result {
	if len(p.writes) == 0 {
		return result{}
	}
	i := slices.IndexFunc(p.writes, func(w write) bool { return w.late && w.Accepted })
	if i < 0 {
		i = lastAccepted(p.writes, p.writes[0].Name)
	}
	if i == None {
		return result{}
	}
	w := &p.writes[i]
	v := result{ask: clipf("Which write does the %s keep?", "%s 最终保留谁的写入？", w.Name), wrong: w.late, step: w.step}
	v.value, _ = w.content()
	if !w.late {
		v.step = p.writes[len(p.writes)-1].step
	} else if i != lastAccepted(p.writes, w.Name) {
		v.value = clipf("%s, for a time", "一度是 %s", v.value)
	}
	return v
}

func (p *endingRun) stock() result {
	s, ok := p.sales(p.Len())
	if !ok {
		return result{}
	}
	for _, in := range p.Run.Incidents { // the buyer whom the data refuse
		if e := p.Trace.Event(p.Run.Steps[in.Step].Event); in.Narrated && e.Request().Purpose == trace.PurposeWrite &&
			fails(e) {
			s.changed = max(s.changed, e.Step)
		}
	}
	return result{
		ask: soldAsk, value: clipf("%d, from a stock of %d", "%d 件，库存原有 %d 件", s.sold, s.had),
		wrong: s.sold > s.had, step: max(s.changed, p.lastAnswer()),
	}
}

func (p *endingRun) sum() result {
	t, ok := p.total(p.Len())
	if !ok || t.last == nil {
		return result{}
	}
	v := result{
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
