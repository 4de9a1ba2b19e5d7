package check

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// grant is a lock that a client has just learned it holds.
type grant struct {
	trace.Belief
	// rank orders grants by when the store gave them, from 1. It is 0 if no
	// server ever gave this one.
	rank int
	// nested means that the client already held the lock.
	nested bool
}

// grantLog distinguishes new grants from renewals, and ranks them. Owner ids alone can do neither:
// a client may be granted twice under the same id. The zero value is ready to use.
type grantLog struct {
	count int
	given map[trace.Truth]int // the latest rank under each name that a store used
	held  map[holder][]identity
}

type holder struct{ client, lock string }

type identity struct {
	owner string
	token uint64
}

// observe returns the grants that clients learn of with e. It must see every event.
func (l *grantLog) observe(e *trace.Event) (learned []grant) {
	if l.given == nil {
		l.given, l.held = map[trace.Truth]int{}, map[holder][]identity{}
	}
	for _, h := range e.Holdings { // a deposed primary grants too
		if t := (trace.Truth{Lock: h.Lock, Grant: h.Grant}); h.Grant != "" && l.given[t] == 0 {
			l.give(t)
		}
	}
	for _, c := range e.Changes {
		if c.Expires != 0 && c.Expires <= e.At { // a row whose lease ended before its commit never has an owner
			id, _, _ := strings.Cut(c.Value, " (")
			if t := (trace.Truth{Lock: c.Key, Grant: id}); id != "" && l.given[t] == 0 {
				l.give(t)
			}
		}
	}
	for _, t := range e.Truths {
		if t.Owner != "" {
			l.give(t)
		}
	}
	for _, b := range e.Beliefs {
		h, id := holder{b.Actor, b.Lock}, identity{b.Owner, b.Token}
		switch {
		case !b.Holds:
			delete(l.held, h)
		case !slices.Contains(l.held[h], id):
			learned = append(learned, grant{b, l.rank(b), len(l.held[h]) > 0})
			l.held[h] = append(l.held[h], id)
		}
	}
	return learned
}

// named reduces t to what identifies the grant: its id, or its client where the
// store knows no id, as with row locks.
func named(t trace.Truth) trace.Truth {
	if t.Grant != "" {
		t.Owner = ""
	}
	return t
}

// give ranks a grant after all earlier ones.
func (l *grantLog) give(t trace.Truth) {
	l.count++
	l.given[named(t)] = l.count
}

// rank returns the rank of a new grant. A share that the store has not named, such
// as a second reader's, counts from now.
func (l *grantLog) rank(b trace.Belief) int {
	byID := trace.Truth{Lock: b.Lock, Grant: b.Owner}
	if b.Shared && l.given[byID] == 0 {
		l.give(byID)
	}
	return cmp.Or(l.given[byID], l.given[trace.Truth{Lock: b.Lock, Owner: b.Actor}])
}

// inStore returns the grant that the store names as t, whether or not its client has learned of it.
func (l *grantLog) inStore(t trace.Truth) grant {
	return grant{Belief: trace.Belief{Actor: t.Owner, Lock: t.Lock, Owner: t.Grant}, rank: l.given[named(t)]}
}

// members returns the further locks that the client of g was given between g and learning of it.
// A multi-lock takes several locks in order, and its client believes only in the first.
func (l *grantLog) members(w *trace.World, g grant) (list []grant) {
	for _, lock := range slices.Sorted(maps.Keys(w.Truth)) {
		if m := l.inStore(w.Truth[lock]); m.Actor == g.Actor && m.Lock != g.Lock && m.rank > g.rank {
			list = append(list, m)
		}
	}
	return list
}

// holds reports whether the client of g still believes in it.
func (l *grantLog) holds(g grant) bool {
	return slices.Contains(l.held[holder{g.Actor, g.Lock}], identity{g.Owner, g.Token})
}
