package rowstore

import (
	"database/sql/driver"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/simsql"
)

// running is a statement that is being executed, or waits.
type running struct {
	session  *session
	st       *statement
	err      error // from parsing
	tx       *transaction
	mark     int   // how many changes the transaction had before
	snapshot int64 // PostgreSQL: of the statement
	done     func(simsql.Answer)

	results []driver.Value // of the functions called so far
	calls   int            // how many of them this evaluation has used
	wants   *wanted        // set while a function waits
}

func failed(err error) simsql.Answer { return simsql.Answer{Err: err} }

// attempt executes a statement from its beginning. It ends with an answer or
// with a wait.
func (db *DB) attempt(r *running) {
	s := r.session
	if s.tx != nil && s.tx.broken && (r.err != nil || !slices.Contains([]string{"ROLLBACK", "ROLLBACK TO", "COMMIT"}, r.st.verb)) {
		db.answer(r, failed(db.fail(aborted)))
		return
	}
	if r.tx == nil && s.tx != nil {
		r.tx, r.mark = s.tx, len(s.tx.undo)
	}
	if r.err != nil {
		db.finish(r, failed(r.err))
		return
	}
	if a, isControl := s.control(r.st); isControl {
		if a.Err != nil {
			db.undoFailed(r, a.Err)
		}
		db.answer(r, a)
		return
	}
	if r.tx == nil {
		r.tx = newTransaction(s, false)
	}
	a, w := db.execute(r)
	if w != nil {
		r.tx.back(r.mark)
		db.enqueue(w)
		return
	}
	db.finish(r, a)
}

// finish ends a statement: what it did is undone after an error, and one outside
// a transaction commits.
func (db *DB) finish(r *running, a simsql.Answer) {
	switch {
	case a.Err != nil:
		db.undoFailed(r, a.Err)
	case r.tx != nil && !r.tx.explicit:
		db.commit(r.tx)
	}
	db.answer(r, a)
}

// undoFailed handles an error. Outside a transaction, and for InnoDB's deadlock victim, it rolls
// back everything. Otherwise it undoes the statement, and PostgreSQL aborts the transaction.
func (db *DB) undoFailed(r *running, err error) {
	switch {
	case r.tx == nil:
	case !r.tx.explicit || db.innodb() && isDeadlock(err):
		db.rollback(r.tx)
	case db.innodb():
		r.tx.back(r.mark)
	default:
		// What came after the last savepoint is gone at once, its locks included;
		// the client still has to say ROLLBACK.
		if n := len(r.tx.saved); n > 0 {
			r.tx.rollbackTo(n - 1)
		} else {
			r.tx.back(0)
			r.tx.unlock(0)
			db.dropHolds(r.tx)
		}
		r.tx.broken = true
	}
}

// answer replies to the client and then wakes the waiters.
func (db *DB) answer(r *running, a simsql.Answer) {
	r.session.startIdling()
	r.session.giveBack()
	r.done(a)
	db.wake()
}

func (db *DB) execute(r *running) (simsql.Answer, *wait) {
	st := r.st
	if st.verb == "CREATE" {
		if _, exists := db.tables[st.table]; !exists {
			db.tables[st.table] = st.def
		}
		return simsql.Answer{Affected: -1}, nil
	}
	if st.formula != nil && st.table == "" {
		return r.compute()
	}
	if st.table == "" { // SELECT 1
		return (&table{}).project(st, []hit{{}}), nil
	}
	t, err := db.table(st.table)
	if err != nil {
		return failed(err), nil
	}
	switch {
	case st.verb == "INSERT":
		return db.insert(r, t)
	case st.verb == "SELECT" && st.lock == noLock:
		return t.read(st, r.tx, db.snapshot(r)), nil
	}
	found, w, err := db.lockRows(r, t)
	if err != nil || w != nil {
		return failed(err), w
	}
	if st.formula != nil { // it reads no column, so it is the same for every row
		a, w := r.compute()
		a.Rows = slices.Repeat(a.Rows, len(found))
		return a, w
	}
	if st.verb == "SELECT" {
		a := t.project(st, found)
		if db.innodb() && st.limit < 0 {
			path := t.path(st.where)
			a.Scanned = path.points == nil && path.prefix == nil
		}
		return a, nil
	}
	return db.modify(r, t, found), nil
}

// snapshot returns the snapshot of a plain SELECT.
func (db *DB) snapshot(r *running) int64 {
	if !db.innodb() {
		return r.snapshot
	}
	if r.tx.snapshot < 0 {
		r.tx.snapshot = db.commits
	}
	return r.tx.snapshot
}

// modify updates or deletes rows, which are locked.
func (db *DB) modify(r *running, t *table, found []hit) simsql.Answer {
	affected := int64(0)
	for _, h := range found {
		var values []driver.Value
		if r.st.verb != "DELETE" {
			var err error
			if values, err = t.assign(r.st.set, h.values); err != nil {
				return failed(err)
			}
			if db.innodb() && compareAll(values, h.values) == 0 {
				continue // InnoDB does not count it
			}
		}
		r.tx.change(t, h.row, values)
		affected++
	}
	return simsql.Answer{Affected: affected}
}

// assign returns the values after SET.
func (t *table) assign(set []assignment, old []driver.Value) ([]driver.Value, error) {
	values := slices.Clone(old)
	for _, a := range set {
		v, err := t.value(a.value, old)
		if err != nil {
			return nil, err
		}
		values[t.column(a.column)] = v
	}
	return values, nil
}
