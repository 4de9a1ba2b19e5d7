package rowstore

import (
	"database/sql/driver"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
)

// transaction is an explicit transaction, or the implicit one of a single statement.
type transaction struct {
	session  *session
	explicit bool  // begun by BEGIN
	broken   bool  // PostgreSQL: an error has aborted it
	snapshot int64 // InnoDB: of the first plain SELECT; -1 before it
	locks    []*row
	shares   []*row
	gaps     []gap
	undo     []undo
	saved    []savepoint
	configs  []config
}

// undo reverts one change of a row.
type undo struct {
	table  *table
	row    *row
	before *version
}

type savepoint struct {
	name        string
	undo, locks int
}

func newTransaction(s *session, explicit bool) *transaction {
	return &transaction{session: s, explicit: explicit, snapshot: -1}
}

// change sets the values of a row that the transaction has locked.
func (tx *transaction) change(t *table, r *row, values []driver.Value) {
	tx.undo = append(tx.undo, undo{t, r, r.pending})
	r.pending = &version{values: values}
}

// lock gives the transaction a row that is free.
func (tx *transaction) lock(r *row) {
	if r.locker != tx {
		r.locker = tx
		tx.locks = append(tx.locks, r)
	}
}

// share takes a shared lock on a row, as InnoDB does when an INSERT finds a duplicate.
func (tx *transaction) share(r *row) {
	if !slices.Contains(tx.shares, r) {
		r.sharers = append(r.sharers, tx)
		tx.shares = append(tx.shares, r)
	}
}

// back undoes all changes but the first n.
func (tx *transaction) back(n int) {
	for _, u := range slices.Backward(tx.undo[n:]) {
		u.row.pending = u.before
		u.table.forget(u.row)
	}
	tx.undo = tx.undo[:n]
}

// forget removes a row that has never existed for anybody.
func (t *table) forget(r *row) {
	if r.pending != nil || len(r.committed) > 0 {
		return
	}
	if i, found := t.find(r.key); found && t.rows[i] == r {
		t.rows = slices.Delete(t.rows, i, i+1)
	}
}

// unlock frees all rows but the first n.
func (tx *transaction) unlock(n int) {
	for _, r := range tx.locks[n:] {
		r.locker = nil
	}
	tx.locks = tx.locks[:n]
}

// commit publishes the changes and unlocks the rows.
func (db *DB) commit(tx *transaction) {
	db.commits++
	tx.keepConfigs()
	for _, u := range tx.undo {
		if u.row.pending != nil {
			u.row.committed = append(u.row.committed, version{db.commits, u.row.pending.values})
			u.row.pending = nil
		}
	}
	tx.undo = nil
	db.end(tx)
}

// rollback undoes a transaction.
func (db *DB) rollback(tx *transaction) {
	tx.back(0)
	db.end(tx)
}

func (db *DB) end(tx *transaction) {
	tx.unlock(0)
	db.dropHolds(tx)
	for _, r := range tx.shares {
		r.sharers = slices.DeleteFunc(r.sharers, func(o *transaction) bool { return o == tx })
	}
	tx.shares, tx.gaps = nil, nil
	if tx.session.tx == tx {
		tx.session.tx = nil
	}
}

// save sets a savepoint. It hides an older one of the same name on PostgreSQL, and replaces it on
// InnoDB.
func (tx *transaction) save(name string) {
	if i := tx.savepoint(name); i >= 0 && tx.session.db.innodb() {
		tx.saved = slices.Delete(tx.saved, i, i+1)
	}
	tx.saved = append(tx.saved, savepoint{name, len(tx.undo), len(tx.locks)})
}

// savepoint returns the index of the newest savepoint with that name, or -1.
func (tx *transaction) savepoint(name string) int {
	return slicex.LastIndex(tx.saved, func(s savepoint) bool { return s.name == name })
}

// rollbackTo undoes the changes after a savepoint, which stays. PostgreSQL also unlocks the rows
// locked since; InnoDB keeps them.
func (tx *transaction) rollbackTo(i int) {
	s := tx.saved[i]
	tx.back(s.undo)
	if !tx.session.db.innodb() {
		tx.unlock(s.locks)
	}
	tx.saved = tx.saved[:i+1]
	tx.broken = false
}
