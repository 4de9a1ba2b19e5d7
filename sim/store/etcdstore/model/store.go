// Package model is simulator machinery: a pure state machine of one etcd member, with revisions,
// transactions, leases and watches for deletions. Callers pass in the time.
//
// A test runs random sequences of operations against this package and against a
// real etcd, and compares. Not modelled, because no lock uses them: reads at a
// past revision and compaction, values and versions in comparisons, nested
// transactions, ranges other than a prefix, authentication, and the messages
// among the members of a cluster.
package model

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/etcdlock"
)

// Entry is a key with its metadata.
type Entry struct {
	etcdlock.KV
	// ModRevision is the revision of the last put. Version counts the puts since creation.
	ModRevision, Version int64
}

// Store is the state of a member. The zero value is not ready; see [New].
type Store struct {
	revision  int64
	keys      map[string]Entry
	leases    map[etcdlock.LeaseID]*lease
	deletions []Deletion // the history, as far as watches are interested
	watches   []*Watch   // in the order in which they were opened
	notices   []Notice
}

// New returns a member without keys, at revision 1 like a new etcd.
func New() *Store {
	return &Store{revision: 1, keys: map[string]Entry{}, leases: map[etcdlock.LeaseID]*lease{}}
}

// Revision returns the revision of the last change.
func (s *Store) Revision() int64 { return s.revision }

// Keys lists all keys by name.
func (s *Store) Keys() []Entry {
	out := slices.AppendSeq(slices.Grow([]Entry(nil), len(s.keys)), maps.Values(s.keys))
	slices.SortFunc(out, func(a, b Entry) int { return cmp.Compare(a.Key, b.Key) })
	return out
}

// put writes a key at a revision.
func (s *Store) put(o etcdlock.Op, revision int64) {
	e, exists := s.keys[o.Key]
	if !exists {
		e.Key, e.CreateRevision = o.Key, revision
	}
	e.Value, e.Lease, e.ModRevision = o.Value, o.Lease, revision
	e.KV.ModRevision = revision
	e.Version++
	s.keys[o.Key] = e
}

// remove deletes a key at a revision, notifies its watchers and reports whether it existed.
func (s *Store) remove(key string, revision int64) bool {
	if _, exists := s.keys[key]; !exists {
		return false
	}
	delete(s.keys, key)
	d := Deletion{Key: key, Revision: revision}
	s.deletions = append(s.deletions, d)
	for _, w := range s.watches {
		if !w.behind {
			s.notify(w, d)
		}
	}
	return true
}

// newest returns the keys with a prefix, newest first.
func (s *Store) newest(o etcdlock.Op) []etcdlock.KV {
	var out []etcdlock.KV
	for _, e := range s.Keys() {
		if strings.HasPrefix(e.Key, o.Key) && (o.MaxCreateRevision == 0 || e.CreateRevision <= o.MaxCreateRevision) {
			out = append(out, e.KV)
		}
	}
	slices.SortStableFunc(out, func(a, b etcdlock.KV) int { return cmp.Compare(b.CreateRevision, a.CreateRevision) })
	if o.Limit > 0 && len(out) > o.Limit {
		out = out[:o.Limit]
	}
	return out
}
