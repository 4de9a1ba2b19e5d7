package rowstore

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/store/simsql"
)

// Dump returns the state of a database with [Config.Exact]: all that later statements can depend on, besides its
// timers. It leaves out how that state came about, such as the numbers of commits. client names a session's client.
func (db *DB) Dump(client func(simsql.Session) string) string {
	d := dump{client: client}
	for _, name := range slices.Sorted(maps.Keys(db.tables)) {
		d.table(db.tables[name])
	}
	byClient := func(a, b *session) int { return strings.Compare(client(a), client(b)) }
	for _, s := range slices.SortedFunc(slices.Values(db.sessions), byClient) {
		if tx := s.current(); tx != nil {
			d.transaction(tx)
		}
		if s.nextLevel != "" {
			d.add("next", client(s), s.nextLevel)
		}
	}
	for _, w := range db.waits {
		d.add("waits", d.name(w.running.tx), w.name, w.running.changed, w.running.locked)
		d.snapshot(w.running.tx, w.running.snapshot)
	}
	var holds []string
	for _, h := range db.holds {
		holds = append(holds, fmt.Sprint(h.key, d.name(h.tx), h.withTx))
	}
	slices.Sort(holds)
	d.add(holds)
	return d.text.String()
}

// RepeatsQueries implements [simsql.Repeater].
func (*DB) RepeatsQueries() {}

type dump struct {
	text   strings.Builder
	client func(simsql.Session) string
}

func (d *dump) add(parts ...any) { fmt.Fprintln(&d.text, parts...) }

func (d *dump) name(tx *transaction) string {
	if tx == nil {
		return ""
	}
	return d.client(tx.session)
}

func (d *dump) table(t *table) {
	d.add(t.name, t.lastHidden, t.lastID, t.highestOwnID, d.name(t.vague))
	for _, c := range t.columns {
		if c.auto {
			d.add(c.lastID)
		}
	}
	for _, r := range t.rows {
		d.add(r.key, simsql.Tuple(r.newest(nil)), d.name(r.writer), simsql.Tuple(r.newest(r.writer)))
	}
	for _, ix := range t.indexes {
		d.add("index", ix.blurred)
		for _, e := range ix.entries {
			if l := e.lock; e.deleted || e.writer != nil || l.exclusive != nil || len(l.shared) > 0 {
				d.add(e.key, e.deleted, d.name(e.writer), d.name(l.exclusive), l.exclusive == l.undoneBy)
			}
			for _, tx := range e.lock.shared {
				d.add("shared", d.name(tx))
			}
		}
	}
}

func (d *dump) transaction(tx *transaction) {
	d.add("transaction", d.name(tx), tx.level, tx.explicit, tx.begun, tx.broken, len(tx.written))
	for _, g := range tx.gaps {
		d.add("gap", g.index.columns, g.lo, g.hi, g.inDoubt, g.scanned)
	}
	for _, t := range tx.tables {
		d.add("in", t.name)
	}
	for _, r := range tx.touched {
		d.add("touched", r.key)
	}
	if tx.snapshot >= 0 {
		d.snapshot(tx, tx.snapshot)
	}
}

// snapshot adds the rows that have been written since a snapshot, as it shows them.
func (d *dump) snapshot(tx *transaction, snapshot int64) {
	d.add("snapshot")
	tables := tx.session.db.tables
	for _, name := range slices.Sorted(maps.Keys(tables)) {
		for _, r := range tables[name].rows {
			if n := len(r.committed); n > 0 && r.committed[n-1].commit > snapshot {
				d.add(name, r.key, simsql.Tuple(r.at(nil, snapshot)))
			}
		}
	}
}
