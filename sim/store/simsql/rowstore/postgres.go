package rowstore

import (
	"database/sql/driver"
	"slices"

	"github.com/lockstep-sim/lockstep/base/slicex"
)

// lockOnPostgres locks the rows that match in the statement's snapshot, and rechecks each once it is locked.
func (r *running) lockOnPostgres(visit func(hit)) {
	candidates, left := r.matching(), r.st.limit
	r.sort(candidates)
	for i := 1; i < len(candidates) && r.db.exact; i++ {
		if r.compareRows(candidates[i-1], candidates[i]) == 0 {
			r.checkAnyOrder(candidates)
			break
		}
	}
	for _, c := range candidates {
		if left == 0 {
			break
		}
		if r.st.lock == lockSkips && r.isBusy(&c.row.lock) {
			continue
		}
		r.assign(c.values) // the server checks the new values before it waits
		r.lockOne(c.row)
		if values := c.row.newest(r.tx); r.matches(values) {
			visit(hit{c.row, values})
			left--
		}
	}
}

func (r *running) lockOne(row *row) {
	r.checkNotAwaited(row)
	if mark := len(r.tx.locks); !r.overtaken(row) && row.newest(r.tx) != nil {
		r.lock(&row.lock, false, nil)
		if row.newest(r.tx) == nil { // it was deleted during the wait
			r.tx.unlock(mark)
		}
	}
	if r.overtaken(row) {
		r.fail(serialize)
	}
}

// overtaken reports whether a row has changed since the snapshot of a transaction at REPEATABLE READ.
func (r *running) overtaken(row *row) bool {
	n := len(row.committed)
	return r.tx.level == repeatableRead && n > 0 && row.committed[n-1].commit > r.snapshot
}

const orderIsOpen = "it depends on the order in which PostgreSQL locks several rows"

// checkAnyOrder refuses to lock several rows unless their order makes no difference: all of them
// are free, or held by one transaction that the statement then waits for.
func (r *running) checkAnyOrder(candidates []hit) {
	if r.st.limit >= 0 && r.st.limit < int64(len(candidates)) {
		r.doubt(orderByKey, limitIsOpen)
	}
	var blockers []*transaction
	errs := map[string]bool{}
	for _, c := range candidates {
		r.checkNotAwaited(c.row)
		blockers = append(blockers, r.db.blockers(r.request(&c.row.lock, false), 2)...)
		if err := r.db.catch(func() { r.assign(c.values) }); err != nil {
			errs[err.Error()] = true
		} else if r.overtaken(c.row) {
			errs["overtaken"] = true
		}
	}
	if len(slicex.Unique(blockers))+len(errs) > 1 || r.st.changesUniqueKey() {
		r.doubt(byWholeKey, orderIsOpen)
	}
	r.unordered, r.anyOrder = candidates, true
}

// checkNotAwaited refuses a row that a waiting statement may or may not have locked.
func (r *running) checkNotAwaited(row *row) {
	if slices.ContainsFunc(r.db.waits, func(w *wait) bool { return r.mayHaveLocked(w, row) }) {
		r.doubt(byWholeKey, orderIsOpen)
	}
}

// checkNotChanged refuses a row that a waiting statement may or may not have changed.
func (r *running) checkNotChanged(row *row) {
	if slices.ContainsFunc(r.db.waits, func(w *wait) bool { return w.running.st.verb != "SELECT" && r.mayHaveLocked(w, row) }) {
		r.doubt(byWholeKey, orderIsOpen)
	}
}

// mayHaveLocked reports whether a row that is not r's is among those that a waiting statement locks in an unknown order.
func (r *running) mayHaveLocked(w *wait, row *row) bool {
	return row.lock.exclusive != r.tx && slices.ContainsFunc(w.running.unordered, func(h hit) bool { return h.row == row })
}

// duplicateOnPostgres returns the other row that has a unique key, or nil. It waits for a transaction that
// has changed such a row, but not for one that has only locked it.
func (r *running) duplicateOnPostgres(ix *index, key []driver.Value, own *row) (same *row, waited bool) {
	for _, e := range ix.with(key) {
		if e.row == own || e.isGhost() {
			continue
		}
		r.checkNotChanged(e.row)
		if r.await(&wait{name: e.row.name(), changed: e.row}) {
			return nil, true
		}
		if !e.deleted {
			return e.row, false
		}
	}
	return nil, false
}
