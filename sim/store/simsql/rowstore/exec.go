package rowstore

import (
	"errors"
	"fmt"
	"iter"
	"slices"

	"github.com/go-sql-driver/mysql"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// running is a statement that is being executed, or waits. It runs as a coroutine, so that it
// continues where it has waited.
type running struct {
	db       *DB
	session  *session
	st       *statement
	tx       *transaction
	mark     int   // how many changes the transaction had before
	snapshot int64 // what its reads see
	sent     simsql.Statement
	done     func(simsql.Answer)

	answer  simsql.Answer
	suspend func(*wait) bool // returns false if the statement is abandoned
	next    func() (*wait, bool)
	stop    func()

	waited    bool
	changed   int   // how many rows it has begun to write
	group     []hit // the rows that its aggregates fold
	unordered []hit // PostgreSQL: the rows that it locks in an order that only the server knows

	locked   []string // see [simsql.Answer.Locked]
	anyOrder bool

	unchanged bool // see [simsql.Answer.Unchanged]
}

// failure is the panic that ends a statement with an error.
type failure struct{ err error }

// catch calls f, and returns the error of its failure.
func (db *DB) catch(f func()) (err error) {
	defer func() {
		switch r := recover().(type) {
		case nil:
		case failure:
			err = r.err
		default:
			panic(r)
		}
		if refusal, ok := errors.AsType[*simsql.Refusal](err); ok && !db.exact {
			err = db.explain(syntax, refusal.Why)
		}
	}()
	f()
	return nil
}

func (r *running) fail(kind errorKind) { panic(failure{r.db.fail(kind)}) }

// doubt refuses the statement if the model has to be exact. instead says what to write, and the format says
// what the model does not know.
func (r *running) doubt(instead, format string, args ...any) {
	if r.db.exact {
		panic(failure{inexact(instead, fmt.Sprintf(format, args...))})
	}
}

// doubtNull is like doubt, but blames a variable in e that is NULL. Without one it does nothing.
func (r *running) doubtNull(e *expr, consequence string) {
	if name := e.nullVariable(); name != "" {
		instead := fmt.Sprintf(`a query that finds no row gives NULL; begin the step with "if %s IS NOT NULL"`, name)
		r.doubt(instead, "$%s is NULL, so %s", name, consequence)
	}
}

func inexact(instead, why string) error {
	why = "the built-in database cannot run this statement exactly, because " + sqltext.Printable(why)
	return &simsql.Refusal{Why: why, Instead: instead, Inexact: true}
}

// start executes a statement until it answers or waits.
func (db *DB) start(s *session, sent simsql.Statement, done func(simsql.Answer)) {
	r := &running{db: db, session: s, tx: s.tx, snapshot: db.commits, sent: sent, done: done}
	if s.tx != nil {
		r.mark = len(s.tx.undo)
	}
	r.next, r.stop = iter.Pull(func(suspend func(*wait) bool) {
		r.suspend = suspend
		r.answer.Err = db.catch(func() { r.answer = r.execute(sent) })
		r.answer.Locked, r.answer.AnyOrder, r.answer.Unchanged = r.locked, r.anyOrder, r.unchanged
	})
	db.resume(r)
}

// resume continues a statement. When it ends, its changes are undone after an error, and committed outside
// a transaction. The client gets its answer before the waiters are woken.
func (db *DB) resume(r *running) {
	if w, waits := r.advance(); waits {
		db.enqueue(w)
		db.wake() // at READ COMMITTED, it may have unlocked a row
		return
	}
	switch {
	case r.tx == nil:
	case r.answer.Err != nil:
		r.undoFailed()
	case !r.tx.explicit:
		r.autocommit()
	}
	r.session.startIdling()
	r.session.giveBack()
	r.done(r.answer)
	db.wake()
}

// autocommit ends a statement that has succeeded outside a transaction. One that is held leaves its session in one.
func (r *running) autocommit() {
	switch {
	case !r.db.cfg.Exact, r.answer.Query && !sqltext.LocksUntilCommit(sqltext.Outline(r.sent.Text)):
		r.db.commit(r.tx)
	case r.sent.Hold:
		r.session.tx, r.tx.explicit, r.answer.Autocommit = r.tx, true, simsql.Held
	default:
		r.db.commit(r.tx)
		r.answer.Autocommit = simsql.Committed
	}
}

// advance runs a statement until it ends or waits.
func (r *running) advance() (w *wait, waits bool) {
	db, outer := r.db, r.db.exact // the statement that has woken this one may still be running
	db.exact = db.cfg.Exact && !r.sent.Trusted
	defer func() { db.exact = outer }()
	return r.next()
}

// undoFailed handles an error. Outside a transaction, and for InnoDB's deadlock victim, it rolls
// back everything. Otherwise it undoes the statement, and PostgreSQL aborts the transaction.
func (r *running) undoFailed() {
	tx := r.tx
	e, _ := errors.AsType[*mysql.MySQLError](r.answer.Err)
	switch {
	case !tx.explicit || e != nil && e.Number == mysqlErrors[deadlock].Number:
		r.db.rollback(tx)
		if tx.explicit && tx.level != r.session.level { // a deadlock does not reset SET TRANSACTION
			r.session.nextLevel = tx.level
		}
	case r.db.innodb():
		tx.back(r.mark)
	default:
		// What came after the last savepoint is gone at once, its locks included;
		// the client still has to say ROLLBACK.
		if n := len(tx.saved); n > 0 {
			tx.rollbackTo(n - 1)
		} else {
			tx.back(0)
			tx.unlock(0)
			r.db.dropHolds(tx)
		}
		tx.broken = true
	}
}

func (r *running) execute(sent simsql.Statement) simsql.Answer {
	r.st = r.db.parse(sent)
	st, s := r.st, r.session
	if r.tx != nil && r.tx.broken && !slices.Contains([]string{"ROLLBACK", "ROLLBACK TO", "COMMIT"}, st.verb) {
		r.fail(aborted)
	}
	if r.control() {
		return simsql.Answer{Affected: simsql.NoCount}
	}
	if s.nextLevel != "" {
		r.doubt("write BEGIN before it", "it comes after SET TRANSACTION, but outside a transaction")
	}
	r.checkNulls()
	r.checkConstants()
	if r.tx == nil {
		r.tx = newTransaction(s, false)
	}
	r.tx.begun = true
	if r.tx.level == repeatableRead && (!r.db.innodb() || st.verb == "SELECT" && st.lock == noLock && st.table != nil) {
		r.takeSnapshot()
	}
	switch st.verb {
	case "SELECT":
		return r.query()
	case "INSERT":
		return simsql.Answer{Affected: r.insert()}
	case "UPDATE", "DELETE":
		return simsql.Answer{Affected: r.modify()}
	}
	r.create()
	return simsql.Answer{Affected: simsql.NoCount}
}

// takeSnapshot makes the statement read from its transaction's snapshot, and takes that if there is none.
func (r *running) takeSnapshot() {
	if r.tx.snapshot < 0 {
		r.tx.snapshot = r.db.commits
		if r.tx.explicit {
			r.checkPossible()
		}
	}
	r.snapshot = r.tx.snapshot
}

// others returns the open transactions of the other sessions.
func (r *running) others() []*transaction {
	return slicex.Filter(r.db.open, func(tx *transaction) bool { return tx != r.tx })
}

// create adds a table or an index.
func (r *running) create() {
	t := r.st.table
	switch {
	case r.db.cfg.Program && (r.tx.explicit || r.st.index != nil):
		r.doubt("", "it creates only tables, and only outside a transaction")
	case !r.db.cfg.Program && len(r.db.sessions) > 0:
		r.doubt("move it into one", `it changes the schema during the run, and not in an "sql" line`)
	}
	if r.st.index == nil {
		if r.db.tables[t.name] == nil {
			r.db.tables[t.name] = t
		}
		return
	}
	old := t.rows
	t.rows, t.indexes = nil, append(t.indexes, r.st.index)
	if r.db.innodb() {
		t.sortIndexes()
	}
	for _, ix := range t.indexes {
		ix.entries = nil
	}
	for _, row := range old {
		if values := row.newest(nil); values != nil {
			r.insertRow(values)
		}
	}
}
