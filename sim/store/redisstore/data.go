package redisstore

import (
	"maps"
	"slices"
	"time"

	"github.com/alicebob/miniredis/v2"
)

// entry is a key and its value in a replica, a snapshot or a log.
type entry struct {
	put func(m *miniredis.Miniredis) // nil where the key is deleted
	// end is the expiry on the clock of the node that loads the entry, because Redis copies and
	// stores expiries as points in time. Zero means never.
	end time.Time
}

// data is all keys of a node.
type data map[string]entry

// entry returns the present state of one key.
func (n *Node) entry(key string) entry {
	n.mini.SetTime(n.proc.Now())
	if !n.mini.Exists(key) {
		return entry{}
	}
	e := entry{put: n.copier(key)}
	if left := n.mini.TTL(key); left > 0 {
		e.end = n.proc.Now().Add(left)
	}
	return e
}

// copier returns a function that writes the key's present value to another server.
func (n *Node) copier(key string) func(*miniredis.Miniredis) {
	switch n.mini.Type(key) {
	case "hash":
		var pairs []string
		fields, _ := n.mini.HKeys(key) // the type was just looked up, here and below
		for _, f := range fields {
			pairs = append(pairs, f, n.mini.HGet(key, f))
		}
		return func(m *miniredis.Miniredis) { m.HSet(key, pairs...) }
	case "list":
		items, _ := n.mini.List(key)
		return func(m *miniredis.Miniredis) { _, _ = m.Push(key, items...) }
	case "set":
		members, _ := n.mini.Members(key)
		return func(m *miniredis.Miniredis) { _, _ = m.SetAdd(key, members...) }
	case "zset":
		scores, _ := n.mini.SortedSet(key)
		return func(m *miniredis.Miniredis) {
			for _, member := range slices.Sorted(maps.Keys(scores)) {
				_, _ = m.ZAdd(key, scores[member], member)
			}
		}
	default:
		v, _ := n.mini.Get(key)
		return func(m *miniredis.Miniredis) { _ = m.Set(key, v) }
	}
}

// data returns the present state of all keys.
func (n *Node) data() data {
	out := data{}
	for _, key := range n.mini.Keys() {
		out[key] = n.entry(key)
	}
	return out
}

// load replaces all keys by the unexpired keys of d.
func (n *Node) load(d data) {
	n.mini.FlushAll()
	n.apply(d)
}

// apply sets the keys of d and leaves the others alone.
func (n *Node) apply(d data) {
	for _, key := range slices.Sorted(maps.Keys(d)) {
		n.mini.Del(key)
		switch e, now := d[key], n.proc.Now(); {
		case e.put == nil:
		case e.end.IsZero():
			e.put(n.mini)
		case e.end.After(now):
			e.put(n.mini)
			n.mini.SetTTL(key, e.end.Sub(now))
		}
	}
}
