package rowstore

import (
	"database/sql/driver"
	"fmt"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// gap is an open interval of an index that blocks others' inserts. A nil end is unbounded.
type gap struct {
	table  *table
	index  int
	lo, hi []driver.Value
}

func (g gap) contains(entry []driver.Value) bool {
	return (g.lo == nil || compareAll(g.lo, entry) < 0) && (g.hi == nil || compareAll(entry, g.hi) < 0)
}

// name describes the gap. One that is open at both ends covers all others.
func (g gap) name() trace.Fact {
	switch {
	case g.lo == nil && g.hi == nil:
		return trace.NewFact("all-gaps")
	case g.lo == nil:
		return trace.NewFact("gap-before", shown(g.hi[0]))
	case g.hi == nil:
		return trace.NewFact("gap-after", shown(g.lo[0]))
	default:
		return trace.NewFact("gap", shown(g.lo[0]), shown(g.hi[0]))
	}
}

// shown formats a value, with quotes for an empty string.
func shown(v driver.Value) string {
	if v == "" {
		return "''"
	}
	return fmt.Sprint(v)
}

// name describes a row by its first column, which is the lookup key of every table here.
func (r *row) name() trace.Fact {
	if values := r.newest(r.locker); len(values) > 0 {
		return trace.NewFact("row", values[0])
	}
	return trace.NewFact("row", r.key[0])
}

// free reports whether tx may lock a row: nobody else has it, and nobody else
// waits for it, unless tx has it already.
func (db *DB) free(r *row, tx *transaction) bool {
	others := func(o *transaction) bool { return o != tx }
	if slices.ContainsFunc(r.sharers, others) {
		return false
	}
	waits := func(w *wait) bool { return w.row == r && !w.inserts && w.running.tx != tx }
	return r.locker == tx || r.locker == nil && !slices.ContainsFunc(db.waits, waits)
}

// wait is a statement that waits for a row, for a session lock (running.wants), or for gaps.
type wait struct {
	running *running
	row     *row
	inserts bool // an INSERT that waits to see whether the row is a duplicate
	gap     *gap // that it keeps inserts out of while it waits, or nil
	table   *table
	entries [][]driver.Value // by index: where the new row belongs
	cancel  []func()
}

func (w *wait) name() trace.Fact {
	if w.running.wants != nil {
		return trace.NewFact("session-lock")
	}
	if w.row != nil {
		return w.row.name()
	}
	return trace.NewFact("gap-before", shown(w.entries[0][0]))
}

// blockers returns up to most distinct transactions that block w, including earlier waiters.
func (db *DB) blockers(w *wait, most int) (out []*transaction) {
	db.anyBlocker(w, func(tx *transaction) bool {
		if !slices.Contains(out, tx) {
			out = append(out, tx)
		}
		return len(out) == most
	})
	return out
}

// blocked reports whether a transaction blocks w.
func (db *DB) blocked(w *wait) bool { return db.anyBlocker(w, func(*transaction) bool { return true }) }

// anyBlocker reports whether a transaction that blocks w matches. It tries them in order, some more than once.
func (db *DB) anyBlocker(w *wait, matches func(*transaction) bool) bool {
	if wants := w.running.wants; wants != nil { // the transaction that took the lock may have ended since
		return slices.ContainsFunc(db.holds, func(h hold) bool { return h.key == wants.key && matches(h.tx) })
	}
	other := func(tx *transaction) bool { return tx != nil && tx != w.running.tx && matches(tx) }
	if w.row == nil {
		holdsGap := func(s *session) bool {
			tx := s.current()
			return tx != nil && slices.ContainsFunc(tx.gaps, w.insertsInto) && other(tx)
		}
		awaitsGap := func(o *wait) bool { return o.gap != nil && w.insertsInto(*o.gap) && other(o.running.tx) }
		return slices.ContainsFunc(db.sessions, holdsGap) || slices.ContainsFunc(db.before(w), awaitsGap)
	}
	if other(w.row.locker) || !w.inserts && slices.ContainsFunc(w.row.sharers, other) {
		return true
	}
	return slices.ContainsFunc(db.before(w), func(o *wait) bool { return o.row == w.row && other(o.running.tx) })
}

// before returns the waits before w in the queue: all of them, if w is not in it.
func (db *DB) before(w *wait) []*wait {
	if i := slices.Index(db.waits, w); i >= 0 {
		return db.waits[:i]
	}
	return db.waits
}

// insertsInto reports whether the row that w inserts falls into a gap.
func (w *wait) insertsInto(g gap) bool { return g.table == w.table && g.contains(w.entries[g.index]) }

// enqueue makes a statement wait, subject to the timeout and to deadlock detection.
func (db *DB) enqueue(w *wait) {
	s := w.running.session
	s.waiting = w
	db.waits = append(db.waits, w)
	if w.running.wants != nil {
		db.limitWanted(w)
		return
	}
	if limit := s.lockWait; limit > 0 {
		w.cancel = append(w.cancel, db.cfg.After(limit, func() { db.giveUp(w, lockTimeout) }))
	}
	if db.innodb() {
		if circle := db.cycle(w); len(circle) > 0 {
			db.giveUp(victim(circle), deadlock)
		}
		return
	}
	w.cancel = append(w.cancel, db.cfg.After(deadlockTimeout, func() {
		if len(db.cycle(w)) > 0 {
			db.giveUp(w, deadlock)
		}
	}))
}

// forget takes a wait out of the queue.
func (db *DB) forget(w *wait) {
	w.running.session.waiting = nil
	for _, cancel := range w.cancel {
		cancel()
	}
	db.waits = slices.DeleteFunc(db.waits, func(o *wait) bool { return o == w })
}

// giveUp ends a wait with an error.
func (db *DB) giveUp(w *wait, why errorKind) {
	db.forget(w)
	db.finish(w.running, failed(db.fail(why)))
}

// wake resumes the unblocked statements at the heads of the queues. All get their locks
// before any continues.
func (db *DB) wake() {
	for ready := db.granted(); len(ready) > 0; ready = db.granted() {
		for _, w := range ready {
			db.attempt(w.running)
		}
	}
}

// granted dequeues the unblocked waits and locks their rows.
func (db *DB) granted() (ready []*wait) {
	free := func(w *wait) bool { return !db.blocked(w) }
	for {
		w := slicex.Find(db.waits, free)
		if w == nil {
			break
		}
		db.forget(w)
		if w.row != nil && !w.inserts {
			w.running.tx.lock(w.row)
		}
		if wants := w.running.wants; wants != nil {
			db.holds = append(db.holds, wants.hold)
			w.running.resume(wants.granted)
		}
		ready = append(ready, w)
	}
	return ready
}

// cycle returns the waits of a deadlock that w is part of, w first; none if there is
// no deadlock.
func (db *DB) cycle(w *wait) (path []*wait) {
	seen := map[*wait]bool{}
	var visit func(*wait) bool
	visit = func(at *wait) bool {
		seen[at], path = true, append(path, at)
		closed := db.anyBlocker(at, func(tx *transaction) bool {
			next := tx.session.waiting
			return next == w || next != nil && !seen[next] && visit(next)
		})
		if !closed {
			path = path[:len(path)-1]
		}
		return closed
	}
	visit(w)
	return path
}

// victim returns the victim that InnoDB chooses: the transaction with the fewest
// locks and changes, and the last one to wait among equals.
func victim(circle []*wait) *wait {
	weight := func(w *wait) int { return len(w.running.tx.locks) + len(w.running.tx.gaps) + len(w.running.tx.undo) }
	return slices.MinFunc(circle, func(a, b *wait) int { return weight(a) - weight(b) })
}
