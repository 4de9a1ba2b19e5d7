// Package ledger keeps what the timeline was last told of a store, so that each
// event tells what is new and nothing twice.
//
// What belongs here: comparing what is with what was told. What does not: finding
// out what is, which every store does in its own way.
package ledger

import (
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Keys is the state of each key of one store as it was last told, by name.
type Keys map[string]trace.KeyChange

// Settle adds to e the keys that are not as they were told, those that are gone
// included, by name. The keys that are must belong to store.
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

// Truths is who owns each lock as it was last told, by lock.
type Truths map[string]trace.Truth

// Settle adds to e who owns a lock, where that is news: a lock that nobody has had
// yet is not told to be free.
func (t Truths) Settle(e *trace.Event, is trace.Truth) {
	if told := t[is.Lock]; is != told && (is.Owner != "" || told.Owner != "") {
		t[is.Lock] = is
		e.Truths = append(e.Truths, is)
	}
}

// SettleAlone is [Truths.Settle] for a store of one server, which has what is true.
func (t Truths) SettleAlone(e *trace.Event, store string, is trace.Truth) {
	before := len(e.Truths)
	t.Settle(e, is)
	if len(e.Truths) > before {
		e.Holdings = append(e.Holdings, HoldingOf(store, is))
	}
}

// HoldingOf is what a server has that says what is true.
func HoldingOf(store string, is trace.Truth) trace.Holding {
	h := trace.Holding{Store: store, Lock: is.Lock, Grant: is.Grant}
	if is.Owner != "" {
		h.Owners = []string{is.Owner}
	}
	return h
}

// Holdings is what one server has of each lock as it was last told, by lock.
type Holdings map[string]trace.Holding

// Settle adds to e what the server has of a lock, where that is news.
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
