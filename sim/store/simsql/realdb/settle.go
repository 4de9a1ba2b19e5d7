package realdb

import (
	"cmp"
	"database/sql/driver"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// block is what a statement waits for.
type block struct {
	kind string  // advisory for a session lock; otherwise the server's own word
	by   []int64 // the connections in its way, in order; none if the server does not say
	lock string  // MySQL's id for the request of a row's lock, which tells one wait from the next; otherwise empty
}

const advisory = "advisory"

func (b block) equal(o block) bool {
	return b.kind == o.kind && b.lock == o.lock && slices.Equal(b.by, o.by)
}

// blocks reads rows of a waiter, a blocker, a kind and, optionally, a lock.
func blocks(rows [][]driver.Value, err error) (map[int64]block, error) {
	found := map[int64]block{}
	for _, row := range rows {
		waiter, _ := row[0].(int64)
		b := block{kind: fmt.Sprint(row[2]), by: found[waiter].by}
		if len(row) > 3 {
			b.lock = fmt.Sprint(row[3])
		}
		if blocker, named := row[1].(int64); named {
			b.by = slices.Compact(slices.Sorted(slices.Values(append(b.by, blocker))))
		}
		found[waiter] = b
	}
	return found, err
}

func list(ids []int64) string {
	return strings.Join(slicex.Map(ids, func(id int64) string { return fmt.Sprint(id) }), ", ")
}

// blockers returns the sessions of the run that hold up a statement.
func (db *DB) blockers(b block) []*session {
	return slicex.Filter(db.sessions, func(o *session) bool { return slices.Contains(b.by, o.id) })
}

// isInRun reports whether a statement waits for a session of the run. A stranger, such as autovacuum, goes away in real time.
func (db *DB) isInRun(b block) bool { return b.kind != "" && (b.by == nil || len(db.blockers(b)) > 0) }

// inCycle reports whether a connection waits for itself through others.
func inCycle(id int64, waits map[int64]block) bool {
	reached := slices.Clone(waits[id].by)
	for i := 0; i < len(reached); i++ {
		reached = slicex.Unique(append(reached, waits[reached[i]].by...))
	}
	return slices.Contains(reached, id)
}

// proceed waits for the effects of what a session has just done, and hands out the answers.
func (db *DB) proceed(actor *session) { db.deliver(actor, db.settle(actor)) }

// The pauses of real time between two looks at the server.
const (
	firstPause, longestPause = 300 * time.Microsecond, 5 * time.Millisecond
	// unnamedCalm is how long a wait without a blocker must last, since the waiter may not yet have noticed its turn.
	unnamedCalm = 50 * time.Millisecond
	// deadlockCalm is how long MySQL gets to find a deadlock. It misses those that mix rows and named locks.
	deadlockCalm = 500 * time.Millisecond
)

// settle returns when each statement has its answer, or the server has twice reported the same waits for the rest.
// It returns the sessions that have been woken, apart from the actor.
func (db *DB) settle(actor *session) (woken []*session) {
	before := map[*session]block{}
	for _, s := range db.pending {
		if s.answer == nil && s != actor {
			before[s] = s.block
		}
	}
	var last map[int64]block
	began, since := time.Now(), time.Now()
	for pause := pauseAfter(actor); db.failure == nil; pause = min(pause*3/2, longestPause) {
		if last == nil && actor != nil && actor.answer == nil || last != nil && !db.allWait() {
			db.sleep(pause)
		}
		now := db.look()
		if now == nil {
			break
		}
		if !maps.EqualFunc(now, last, block.equal) {
			since = time.Now()
		} else if db.allWait() && time.Since(since) >= db.calm() {
			break
		} else if db.allWait() {
			db.sleep(pause)
		}
		last = now
		if time.Since(began) > answerLimit {
			slow := slicex.Find(db.pending, func(s *session) bool { return !s.isAtRest() })
			db.ok(simsql.Locate(cmp.Or(slow, db.pending[0]).statement, tooSlow()))
		}
	}
	return slicex.Filter(db.pending, func(s *session) bool {
		block, waited := before[s]
		return waited && s.hasMoved(block)
	})
}

// pauseAfter returns the time until the first look. A look costs more than most statements, so a statement that rarely
// waits for a lock gets longer to answer. actor may be nil.
func pauseAfter(actor *session) time.Duration {
	if actor == nil || actor.request == nil || len(actor.db.pending) > 1 {
		return firstPause
	}
	outline := sqltext.Outline(actor.statement.Text)
	isAlone := len(actor.db.sessions) == 1
	if isAlone || actor.part == onlyCommit || controls(outline) || isPlainRead(outline) {
		return longestPause
	}
	return firstPause
}

// sleep waits for a time, or until an answer arrives.
func (db *DB) sleep(d time.Duration) {
	db.cfg.Outside(func() {
		select {
		case <-db.arrived:
		case <-time.After(d):
		}
	})
}

// look asks the server what the statements without an answer wait for. It returns nil if there are none.
func (db *DB) look() (found map[int64]block) {
	var ids []int64
	for _, s := range db.pending {
		if !s.poll() {
			ids = append(ids, s.id)
		}
	}
	if ids == nil {
		return nil
	}
	var err error
	db.cfg.Outside(func() { found, err = db.dialect.waits(db.ctx, db.observer, ids) })
	db.ok(err)
	maps.DeleteFunc(found, func(id int64, _ block) bool { return !slices.Contains(ids, id) })
	for _, s := range db.pending {
		s.block = found[s.id]
	}
	db.waits = found
	return found
}

// isAtRest reports whether the statement has its answer, or waits for the run.
func (s *session) isAtRest() bool {
	return s.answer != nil || s.db.isInRun(s.block) && !(s.overdue && inCycle(s.id, s.db.waits))
}

func (db *DB) allWait() bool {
	return !slices.ContainsFunc(db.pending, func(s *session) bool { return !s.isAtRest() })
}

// calm returns how long the waits have to stay as they are.
func (db *DB) calm() (d time.Duration) {
	for _, s := range db.pending {
		switch {
		case s.answer != nil:
		case s.block.by == nil:
			d = max(d, unnamedCalm)
		case db.dialect.store == "mysql" && inCycle(s.id, db.waits):
			d = deadlockCalm
		}
	}
	return d
}

// hasMoved reports whether a waiter has run. Moving up in the queue of a session lock does not count.
func (s *session) hasMoved(before block) bool {
	isNew := func(id int64) bool { return !slices.Contains(before.by, id) }
	isOther := s.block.kind != before.kind || s.block.lock != before.lock
	return s.answer != nil || s.block.kind != advisory && (isOther || slices.ContainsFunc(s.block.by, isNew))
}

// deliver hands out the answers: the actor's, and then the others in the order of sending.
func (db *DB) deliver(actor *session, woken []*session) {
	for _, s := range woken {
		s.stopTimers()
		if s.answer != nil && isRealTimer(s.answer.Err) {
			db.note(trace.NewFact("unsure-timer"))
		}
	}
	order := slices.Clone(db.pending)
	if actor != nil {
		order = slices.Insert(order, 0, actor)
	}
	for _, s := range order {
		switch {
		case db.failure != nil:
			return
		case s.request == nil:
		case s.answer != nil:
			s.finish()
		case s.timers == nil:
			s.startTimers()
		}
	}
	if len(woken) > 1 {
		db.note(trace.NewFact("unsure-woken"))
	}
}
