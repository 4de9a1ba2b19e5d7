// Package ledger remembers the recorded state of a store, so that each event contains only
// changes.
package ledger

import (
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Keys holds the recorded state of one store's keys, by name.
type Keys map[string]trace.KeyChange

// Settle adds the new, changed and deleted keys to e, sorted by name. are holds the current
// keys of store.
func (k *Keys) Settle(e *trace.Event, store string, are Keys) {
	first := len(e.Changes)
	for key := range *k {
		if _, exists := are[key]; !exists {
			e.Changes = append(e.Changes, trace.KeyChange{Store: store, Key: key, Deleted: true})
		}
	}
	for key, now := range are {
		if old, known := (*k)[key]; !known || old != now {
			e.Changes = append(e.Changes, now)
		}
	}
	slices.SortFunc(e.Changes[first:], func(a, b trace.KeyChange) int { return strings.Compare(a.Key, b.Key) })
	if *k == nil {
		*k = Keys{}
	}
	if len(e.Changes) > first { // copying lets the caller keep its map on the stack
		clear(*k)
		maps.Copy(*k, are)
	}
}

// Truths holds the recorded owner of each lock.
type Truths map[string]trace.Truth

// Settle adds a lock's owner to e if it has changed. A lock starts out free.
func (t Truths) Settle(e *trace.Event, is trace.Truth) {
	if told := t[is.Lock]; is != told && (is.Owner != "" || told.Owner != "") {
		t[is.Lock] = is
		e.Truths = append(e.Truths, is)
	}
}

// SettleAlone is like [Truths.Settle] and also adds the holding of the store's only server.
func (t Truths) SettleAlone(e *trace.Event, store string, is trace.Truth) {
	before := len(e.Truths)
	t.Settle(e, is)
	if len(e.Truths) > before {
		e.Holdings = append(e.Holdings, HoldingOf(store, is))
	}
}

// HoldingOf returns the holding of a server that agrees with the truth.
func HoldingOf(store string, is trace.Truth) trace.Holding {
	h := trace.Holding{Store: store, Lock: is.Lock, Grant: is.Grant}
	if is.Owner != "" {
		h.Owners = []string{is.Owner}
	}
	return h
}

// Holdings contains one server's recorded holding of each lock.
type Holdings map[string]trace.Holding

// Settle adds a holding to e if it has changed.
func (h Holdings) Settle(e *trace.Event, is trace.Holding) {
	told := h[is.Lock]
	if slices.Equal(told.Owners, is.Owners) && told.Grant == is.Grant && told.Count == is.Count {
		return
	}
	h[is.Lock] = is
	e.Holdings = append(e.Holdings, is)
}

// Removal returns the event for a lock that is deleted from a server behind its
// holder's back. settle adds what has changed, which may be nothing.
func Removal(server, lock string, settle func(*trace.Event)) trace.Event {
	e := trace.Event{Actor: server, Kind: trace.KindFault, Fact: trace.NewFact("remove", lock)}
	settle(&e)
	if len(e.Changes) == 0 {
		e.Fact = trace.NewFact("remove-nothing", lock)
	}
	e.Text = e.Fact.String()
	return e
}

// Initial describes the keys that a store has at the start of a run.
func Initial(keys ...trace.KeyChange) trace.Fact {
	var facts []trace.Fact
	for _, c := range keys {
		facts = append(facts, trace.NewFact("key-is", c.Key, c.Value))
	}
	return trace.List(facts)
}
