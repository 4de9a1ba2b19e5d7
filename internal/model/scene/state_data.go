package scene

import (
	"slices"
	"strconv"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// maxDataRows is the number of changing values beyond which no single one tells the story.
const maxDataRows = 4

// dataRows offers the data that clients change, and its versions. A resource's lane shows one value
// by itself, and a run about likes has its tags.
func dataRows(x *index, about topic, keys []keyLife) (offers []offer) {
	data, tables := keysFor(trace.ObjectData, keys), map[string]bool{}
	var rows []Row
	for _, k := range data {
		switch first := k[0]; {
		case first.Table != "" && first.requested():
			if !tables[first.Table] {
				rows, tables[first.Table] = append(rows, tableRow(x, first.Store, first.Table)), true
			}
		case len(data) == 1 || slices.ContainsFunc(k, keyState.requested):
			rows = append(rows, k.row(x, RowData, Plain(first.Key), keyState.content))
		}
	}
	for _, k := range keysFor(trace.ObjectVersion, keys) {
		rows = append(rows, versionRow(x, k, data))
	}
	matters := about.kind == "stock" || about.kind == "sum" || happens(x, func(e *trace.Event) bool {
		return e.Write != nil && len(data) > 0 && e.Actor == data[0][0].Store
	})
	for _, r := range rows {
		if len(rows) > 1 || x.roleOf(r.Lane) != trace.RoleResource {
			offers = append(offers, offer{r, matters && about.kind != "likes" && len(rows) <= maxDataRows})
		}
	}
	return offers
}

// tableRow sums up a table that clients insert into: "fee", "fee ×2", or "3 rows" if they differ.
func tableRow(x *index, store, table string) Row {
	r := Row{Name: Plain(table), Kind: RowData, Lane: x.laneOf(store)}
	values, counts := map[string]i18n.Text{}, map[i18n.Text]int{}
	for step, e := range x.allEvents() {
		for _, c := range e.Changes {
			if c.Store != store || c.Table != table {
				continue
			}
			if old, ok := values[c.Key]; ok {
				counts[old]--
			}
			text := valueText(c)
			if delete(values, c.Key); !c.Deleted {
				values[c.Key] = text
				counts[text]++
			}
			if n := len(values); counts[text] == n {
				text = times(text, n)
			} else {
				text = i18n.New(i18n.Plural(n, "row"), i18n.Count(n)+" 行")
			}
			r.set(step, Value{Text: text, Wrong: len(e.Violations) > 0})
		}
	}
	return r
}

// times words something that exists n times, n ≥ 0.
func times(what i18n.Text, n int) i18n.Text {
	switch n {
	case 0:
		return i18n.Text{}
	case 1:
		return what
	}
	return clipf("%s ×%d", "%s ×%d", what, n)
}

// versionRow returns the row of a version. That of the only value reads "v2 ≠ v1" once it refuses a write.
func versionRow(x *index, k keyLife, data []keyLife) Row {
	if len(data) != 1 {
		return k.row(x, RowData, Plain(k[0].Key), keyState.content)
	}
	name := i18n.New("version", "版本")
	if k[0].Table != data[0][0].Table {
		name = i18n.New("other row", "另一行")
	}
	stored := k.row(x, RowData, name, func(s keyState) i18n.Text { return Plain("v" + s.Value) })
	r := Row{Name: name, Kind: RowData, Lane: stored.Lane}
	for step, e := range x.events {
		now, op := stored.Value.At(step), e.Request()
		refuses := e.Kind == trace.KindExec && e.Effect == trace.EffectRefused && op.Terms.If == trace.IfVersion
		if refuses && op.Target == k[0].Table && e.Answer().Rows {
			r.set(step, Value{Text: clipf("%s ≠ v%d", "%s ≠ v%d", now.Text, op.Terms.Number)})
		} else if now != stored.Value.At(step-1) {
			r.set(step, now)
		}
	}
	return r
}

var counterName = i18n.New("counter", "计数器")

// counterRows offers the number in a lock that has no owners, such as a latch.
func counterRows(x *index) []offer {
	if len(x.tl.Stores) != 1 || storageOf(x.tl) != byCount {
		return nil
	}
	r := Row{Name: counterName, Kind: RowData, Lane: x.home}
	for step, e := range x.allEvents() {
		for _, h := range e.Holdings {
			switch {
			case h.Lock != x.tl.Header.Lock:
			case e.Kind != trace.KindExec && h.Count == 0: // the key is gone
				r.set(step, Value{})
			default:
				r.set(step, Value{Text: number(h.Count)})
			}
		}
	}
	return []offer{{r, true}}
}

// tokenCounterRows offers the counter of fencing tokens. It is needed if a client reads it, or if it goes back.
func tokenCounterRows(x *index, keys []keyLife) []offer {
	counters := keysFor(trace.ObjectToken, keys)
	if len(counters) != 1 {
		return nil
	}
	needed := happens(x, func(e *trace.Event) bool {
		return e.Op != nil && e.Op.Object == trace.ObjectToken && e.Op.Purpose == trace.PurposeRead
	})
	var top uint64
	for _, s := range counters[0] {
		if n, err := strconv.ParseUint(s.Value, 10, 64); err == nil {
			needed, top = needed || n < top || n == top && s.requested(), n
		}
	}
	return []offer{{counters[0].row(x, RowCounter, counterName, keyState.content), needed}}
}
