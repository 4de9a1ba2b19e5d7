package consul

import (
	"bytes"
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/consul/api"
)

// tx is a pending entry of the log: writes on top of the Store that commit atomically.
// The Store is locked meanwhile.
type tx struct {
	s          *Store
	index      uint64
	writes     map[string]*api.KVPair // nil means deleted
	tombstones []string               // deleted keys and prefixes
}

// begin takes the next index of the log, which is used up even if nothing is
// written.
func (s *Store) begin() *tx {
	s.index++
	return &tx{s: s, index: s.index, writes: make(map[string]*api.KVPair)}
}

// get returns the entry of key, or nil. It must not be changed.
func (t *tx) get(key string) *api.KVPair {
	if e, ok := t.writes[key]; ok {
		return e
	}
	return t.s.kv[key]
}

// list returns the entries whose keys start with prefix, in the order of keys. It is never nil.
func (t *tx) list(prefix string) api.KVPairs {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(t.s.kv)), maps.Keys(t.writes))
	keys = slices.DeleteFunc(keys, func(key string) bool { return !strings.HasPrefix(key, prefix) })
	slices.Sort(keys)
	entries := api.KVPairs{}
	for _, key := range slices.Compact(keys) {
		if entry := t.get(key); entry != nil {
			entries = append(entries, entry)
		}
	}
	return entries
}

// put stores e with new indexes. A write that changes nothing keeps its ModifyIndex.
func (t *tx) put(e api.KVPair) *api.KVPair {
	e.CreateIndex, e.ModifyIndex = t.index, t.index
	if old := t.get(e.Key); old != nil {
		if same(old, &e) {
			return old
		}
		e.CreateIndex = old.CreateIndex
	}
	t.writes[e.Key] = &e
	return &e
}

func (t *tx) delete(key string) {
	if t.get(key) != nil {
		t.writes[key] = nil
		t.tombstones = append(t.tombstones, key)
	}
}

// deleteTree deletes all keys that start with prefix. They share one tombstone, at the
// prefix, as on the real server: a list of a longer prefix does not see it.
func (t *tx) deleteTree(prefix string) {
	list := t.list(prefix)
	for _, e := range list {
		t.writes[e.Key] = nil
	}
	if len(list) > 0 {
		t.tombstones = append(t.tombstones, prefix)
	}
}

// commit applies the writes to the Store and wakes the affected blocking queries.
func (t *tx) commit() {
	if len(t.writes) == 0 {
		return
	}
	for key, e := range t.writes {
		if e == nil {
			delete(t.s.kv, key)
		} else {
			t.s.kv[key] = e
		}
	}
	for _, key := range t.tombstones {
		t.s.graveyard.add(key, t.index)
	}
	t.s.kvIndex = t.index
	written := slices.Collect(maps.Keys(t.writes))
	t.s.wake(func(i interest) bool { return slices.ContainsFunc(written, i.covers) })
}

func same(a, b *api.KVPair) bool {
	return a.LockIndex == b.LockIndex && a.Flags == b.Flags && a.Session == b.Session && bytes.Equal(a.Value, b.Value)
}
