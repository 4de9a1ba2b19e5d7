package scene

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// meter is an actor's first reading of a kind, and its values by step.
type meter struct {
	trace.Reading
	values Track[int64]
}

// metersOf returns the meters in the order of their first readings.
func metersOf(x *index) (meters []meter) {
	known := map[trace.Reading]int{}
	for step, e := range x.allEvents() {
		for _, r := range e.Readings {
			i := intern(&meters, known, trace.Reading{Actor: r.Actor, Meter: r.Meter, Lock: r.Lock}, meter{Reading: r})
			meters[i].values.Set(step, r.Value)
		}
	}
	return meters
}

// indexRows offers Consul's index. It is needed if it goes back.
func indexRows(x *index, meters []meter) (offers []offer) {
	for _, m := range meters {
		if m.Meter != trace.MeterIndex {
			continue
		}
		o := offer{Row: Row{Name: i18n.New("index", "索引"), Kind: RowIndex, Lane: x.laneOf(m.Actor)}}
		for i, c := range m.values {
			text := number(int(c.Value))
			if i > 0 && c.Value < m.values[i-1].Value {
				text, o.needed = clipf("back to %s", "退回 %s", text), true
			}
			o.set(c.Step, Value{Text: text})
		}
		offers = append(offers, o)
	}
	return offers
}

// poolRows offers the use of a pool. It is needed if a client has to wait.
func poolRows(x *index, meters []meter) (offers []offer) {
	for _, m := range meters {
		if m.Meter != trace.MeterPool {
			continue
		}
		r := Row{Name: i18n.New("pool", "连接池"), Kind: RowPool, Lane: x.laneOf(m.Actor)}
		for _, c := range m.values {
			r.set(c.Step, Value{Text: clipf("%d of %d", "已用 %d/%d", c.Value, m.Limit)})
		}
		dry := happens(x, func(e *trace.Event) bool { return e.Hold != nil && e.Hold.For == trace.ObjectPool })
		offers = append(offers, offer{r, dry})
	}
	return offers
}

// requestRows offers the number of requests up to each release.
func requestRows(x *index) []offer {
	r := Row{Name: i18n.New("requests", "请求数"), Kind: RowRequests, Lane: x.home}
	for step, e := range x.allEvents() {
		if e.Kind == trace.KindReturn && e.Act().Verb == "release" {
			r.set(step, Value{Text: number(int(x.tl.Counts(x.events[step].Step).Requests))})
		}
	}
	return []offer{{Row: r}}
}
