package rowstore

import (
	"database/sql/driver"
	"slices"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// wait is a statement that waits for one of four things.
type wait struct {
	running *running
	name    trace.Fact
	ticket  int64 // numbers the waits in the order in which they began, from 1; 0 unless it is queued

	// A lock. While it waits, it keeps inserts out of the gap that it asks for with the lock.
	lock   *lock
	shared bool
	gap    *gap

	// A gap, to insert a key.
	index *index
	key   []driver.Value

	// The end of a change, which decides on PostgreSQL whether a key is a duplicate.
	changed *row

	// A session lock.
	wanted *wanted

	limited bool // a timeout can end it
	cancel  []func()
	err     error // that has ended it
}

// await suspends the statement while w is blocked, and reports whether it was. A wait that ends in an error
// ends the statement.
func (r *running) await(w *wait) bool {
	w.running = r
	if !r.db.blocked(w) {
		return false
	}
	r.waited = true
	if !r.suspend(w) {
		w.err = r.db.fail(terminated)
	}
	if w.err != nil {
		panic(failure{w.err})
	}
	return true
}

// anyHolder reports whether a transaction matches that has what w waits for. It tries them in order.
func (db *DB) anyHolder(w *wait, matches func(*transaction) bool) bool {
	other := func(tx *transaction) bool { return tx != nil && tx != w.running.tx && matches(tx) }
	switch {
	case w.wanted != nil: // the transaction that took the lock may have ended since
		return slices.ContainsFunc(db.holds, func(h hold) bool { return h.key == w.wanted.key && matches(h.tx) })
	case w.changed != nil:
		return other(w.changed.writer)
	case w.index != nil:
		return slices.ContainsFunc(db.open, func(tx *transaction) bool { return tx.hasGap(w.index, w.key, false) && other(tx) })
	}
	return other(w.lock.exclusive) || !w.shared && slices.ContainsFunc(w.lock.shared, other)
}

// isMoot reports whether the lock is of no use any longer: its entry is gone, or PostgreSQL will refuse its row.
func (w *wait) isMoot() bool {
	return w.lock != nil && (w.lock.removed || !w.running.db.innodb() && w.running.overtaken(w.lock.row))
}

// queuesBehind reports whether w has to let an earlier wait go first. A transaction that shares
// a lock overtakes those that want it exclusively, since they wait for it anyway.
func (w *wait) queuesBehind(earlier *wait) bool {
	tx, l := w.running.tx, w.lock
	if l == nil {
		return w.index != nil && earlier.gap != nil && earlier.gap.contains(w.index, w.key)
	}
	if l.exclusive == tx {
		return false
	}
	if slices.Contains(l.shared, tx) {
		return !w.shared && earlier.shared
	}
	return !w.shared || !earlier.shared
}

// anyBlocker is like anyHolder, and also tries the earlier waiters.
func (db *DB) anyBlocker(w *wait, matches func(*transaction) bool) bool {
	if w.isMoot() {
		return false
	}
	if db.anyHolder(w, matches) {
		return true
	}
	return w.anyEarlier(db.queueOf(w), matches)
}

// queueOf returns the waits among which w may have to queue, oldest first.
func (db *DB) queueOf(w *wait) []*wait {
	switch {
	case w.lock != nil:
		return w.lock.queue
	case w.index != nil:
		return db.waits
	}
	return nil
}

// anyEarlier reports whether the transaction of a wait in queue matches that w has to let go first.
func (w *wait) anyEarlier(queue []*wait, matches func(*transaction) bool) bool {
	for _, earlier := range queue {
		if w.ticket != 0 && earlier.ticket >= w.ticket {
			break
		}
		if earlier.running.tx != w.running.tx && w.queuesBehind(earlier) && matches(earlier.running.tx) {
			return true
		}
	}
	return false
}

func anyone(*transaction) bool { return true }

func (db *DB) blocked(w *wait) bool { return db.anyBlocker(w, anyone) }

// blockers returns the transactions that block w, of up to most distinct sessions. A session that has
// taken a session lock several times counts once.
func (db *DB) blockers(w *wait, most int) []*transaction {
	out := make([]*transaction, 0, most)
	db.anyBlocker(w, func(tx *transaction) bool {
		if !slices.ContainsFunc(out, func(other *transaction) bool { return other.session == tx.session }) {
			out = append(out, tx)
		}
		return len(out) == most
	})
	return out
}

// isFarBack reports whether more than [simsql.MaxFor] earlier waits for the same lock are ahead of w.
func (w *wait) isFarBack() bool {
	if w.lock == nil || len(w.lock.queue) <= simsql.MaxFor {
		return false
	}
	return w.ticket > w.lock.queue[simsql.MaxFor].ticket
}

// enqueue makes a statement wait, subject to the timeout and to deadlock detection.
func (db *DB) enqueue(w *wait) {
	s := w.running.session
	s.waiting = w
	db.tickets++
	w.ticket = db.tickets
	db.waits = append(db.waits, w)
	if w.lock != nil {
		w.lock.queue = append(w.lock.queue, w)
	}
	limit := s.lockWait
	if w.wanted != nil {
		limit = w.wanted.limit
	}
	w.limited = limit > 0
	if w.limited {
		w.cancel = append(w.cancel, db.cfg.After(limit, func() { db.timeOut(w) }))
	}
	switch {
	case w.wanted != nil && !db.exact:
	case db.innodb():
		db.breakCycles(w)
	default:
		w.cancel = append(w.cancel, db.cfg.After(deadlockTimeout, func() {
			if len(db.cycle(w)) > 0 {
				db.giveUp(w, db.fail(deadlock))
			}
		}))
	}
}

// timeOut ends a wait with an error. MySQL's GET_LOCK returns 0 instead.
func (db *DB) timeOut(w *wait) {
	if w.wanted != nil && db.innodb() {
		db.giveUp(w, nil)
	} else {
		db.giveUp(w, db.fail(lockTimeout))
	}
}

// forget takes a wait out of the queue.
func (db *DB) forget(w *wait) {
	w.running.session.waiting, w.ticket = nil, 0
	for _, cancel := range w.cancel {
		cancel()
	}
	isThis := func(o *wait) bool { return o == w }
	db.waits = slices.DeleteFunc(db.waits, isThis)
	if w.lock != nil {
		w.lock.queue = slices.DeleteFunc(w.lock.queue, isThis)
	}
}

// giveUp ends a wait that is still blocked.
func (db *DB) giveUp(w *wait, err error) {
	db.forget(w)
	w.err = err
	db.resume(w.running)
}

// abandon ends the matching waits without an answer.
func (db *DB) abandon(matches func(*wait) bool) {
	for _, w := range slicex.Filter(db.waits, matches) {
		db.forget(w)
		w.running.stop()
		if tx := w.running.tx; !tx.explicit {
			db.rollback(tx)
		}
	}
}

// wake resumes the unblocked statements at the heads of the queues. All get their locks
// before any continues.
func (db *DB) wake() {
	for ready := db.granted(); len(ready) > 0; ready = db.granted() {
		db.checkRace(ready)
		for _, w := range ready {
			db.resume(w.running)
		}
	}
}

// checkRace refuses an INSERT that is woken together with a scan that is about to lock its gap.
func (db *DB) checkRace(ready []*wait) {
	for _, w := range ready {
		scans := func(o *wait) bool { return o.gap != nil && o.gap.scanned && o.gap.index == w.index }
		if db.exact && w.index != nil && slices.ContainsFunc(ready, scans) {
			w.err = inexact(byWholeKey, "it races with another statement that is woken at the same time")
		}
	}
}

// granted dequeues the unblocked waits and gives them their locks.
func (db *DB) granted() (ready []*wait) {
	for {
		w := slicex.Find(db.waits, func(w *wait) bool { return !db.blocked(w) })
		if w == nil {
			return ready
		}
		db.forget(w)
		if w.lock != nil {
			w.err = db.checkTurn(w)
			w.take()
		}
		if w.wanted != nil {
			db.holds, w.wanted.granted = append(db.holds, w.wanted.hold), true
		}
		ready = append(ready, w)
	}
}

const turnIsOpen = "InnoDB may give the lock to a later waiter"

// checkTurn refuses to grant a lock that MySQL may give to a later waiter: it prefers one for whom others wait.
func (db *DB) checkTurn(w *wait) error {
	if !db.exact || !db.innodb() {
		return nil
	}
	for _, elsewhere := range db.waits {
		queues := func(tx *transaction) bool { return tx.session.waiting != nil && tx.session.waiting.lock == w.lock }
		if elsewhere.lock != w.lock && db.anyHolder(elsewhere, queues) {
			return inexact(fewerClients, turnIsOpen)
		}
	}
	return nil
}
