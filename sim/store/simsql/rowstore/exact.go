package rowstore

import (
	"maps"
	"slices"

	"github.com/lockstep-sim/lockstep/sim/store/simsql"
)

var (
	_ simsql.Database    = (*DB)(nil)
	_ simsql.Rereader    = (*session)(nil)
	_ simsql.Transparent = (*session)(nil)
)

// Check returns the error of a statement that the model cannot parse, or whose names or types do not fit the tables.
func (db *DB) Check(s simsql.Statement) error {
	return db.catch(func() { db.parse(s) })
}

// Query answers a SELECT without locks from the committed data.
func (db *DB) Query(s simsql.Statement) simsql.Answer { return db.read(s, nil, db.commits) }

// Rows returns the committed rows of all tables, without the columns whose types the model lacks. It never fails.
func (db *DB) Rows() ([]simsql.Row, error) { return db.rows(nil, db.commits), nil }

// Version returns the number of commits.
func (db *DB) Version() int64 { return db.commits }

// Rows returns the rows that the session sees, unless it is sure to see the committed ones.
func (s *session) Rows() (rows []simsql.Row, mayDiffer bool) {
	tx, snapshot := s.sees()
	if snapshot == s.db.commits && (tx == nil || len(tx.written) == 0) {
		return nil, false
	}
	return s.db.rows(tx, snapshot), true
}

// Reread implements simsql.Rereader.
func (s *session) Reread(st simsql.Statement) (simsql.Answer, bool) {
	if s.tx == nil {
		return simsql.Answer{}, false
	}
	a := s.db.read(st, s.tx, s.db.commits)
	return a, a.Err == nil
}

// Preview implements simsql.Transparent.
func (s *session) Preview(st simsql.Statement) (with, without simsql.Answer, known bool) {
	if s.tx == nil || s.tx.broken || len(s.tx.written) == 0 {
		return with, without, false
	}
	with, without = s.db.read(st, s.tx, s.db.commits), s.db.Query(st)
	return with, without, with.Err == nil && without.Err == nil
}

// HasSnapshot implements simsql.Transparent.
func (s *session) HasSnapshot() bool { return s.tx != nil && s.tx.snapshot >= 0 }

func (db *DB) rows(tx *transaction, snapshot int64) (out []simsql.Row) {
	for _, name := range slices.Sorted(maps.Keys(db.tables)) {
		t := db.tables[name]
		for _, r := range t.rows {
			values := r.at(tx, snapshot)
			if values == nil {
				continue
			}
			row := simsql.Row{Table: name}
			for i, c := range t.columns {
				if slices.Contains(t.indexes[0].columns, i) {
					row.Key = append(row.Key, values[i])
				} else if c.typ.kind != other {
					row.Values, row.Columns = append(row.Values, forClient(values[i])), append(row.Columns, c.name)
				}
			}
			out = append(out, row)
		}
	}
	return out
}
