package compat_test

import (
	"database/sql"
	"maps"
	"testing"

	"github.com/google/go-cmp/cmp"

	_ "github.com/lockstep-sim/lockstep/impl/drivers/postgres"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/internal/dev/compat"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// TestOpen_releasedTable restores the tables that releases created for a URL with schema=billing. In each, one lock
// was released, and the holder of the other has crashed.
func TestOpen_releasedTable(t *testing.T) {
	for _, c := range []releasedTable{
		{
			dump: "780b23f4/tables/marked.sql", option: "table=billing.lockstep_locks", comment: "deliberately separate",
			tokens: map[string]lock.Token{"lockstep-demo": 406, "invoice:7": 3},
		},
		{
			dump: "6dfd2a08/tables/billing.sql", option: "schema=billing",
			tokens: map[string]lock.Token{"report": 4, "invoice:7": 2},
		},
	} {
		t.Run(c.dump, c.check)
	}
}

// releasedTable is a release's lock table.
type releasedTable struct {
	dump    string
	option  string // of the URL that opens it now
	comment string
	tokens  map[string]lock.Token // the last of each key
}

// check restores the table, and checks that a locker continues its tokens and changes nothing else.
func (c releasedTable) check(t *testing.T) {
	url := realserver.Postgres(t).DSN()
	db, err := sql.Open("pgx", url)
	must(t, err)
	defer db.Close()
	_, err = db.ExecContext(t.Context(), string(compat.Read(t, c.dump)))
	must(t, err)
	released := readBilling(t, db)
	if released.Comment != c.comment || len(released.Locks) != len(c.tokens) {
		t.Fatalf("the restored database has %+v, want the comment %q and %d locks", released, c.comment, len(c.tokens))
	}

	locker, err := lock.Open(t.Context(), url+"&"+c.option)
	must(t, err)
	defer locker.Close()
	if diff := cmp.Diff(released, readBilling(t, db)); diff != "" {
		t.Fatalf("Open has changed the database:\n%s", diff)
	}

	for key, last := range c.tokens {
		want := readBilling(t, db)
		lease, err := locker.TryAcquire(t.Context(), key)
		must(t, err)
		if token, _ := lease.Token(); token != last+1 {
			t.Errorf("%s has the token %d, want %d", key, token, last+1)
		}
		must(t, lease.Release(t.Context()))
		got := readBilling(t, db)
		if maps.Equal(got.Locks, want.Locks) {
			t.Errorf("the grant of %s is not in the released table", key)
		}
		want.Locks[key] = got.Locks[key]
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("the grant of %s has changed more than its row:\n%s", key, diff)
		}
	}
}

// billing is the state of a database whose lock table is in the schema billing.
type billing struct {
	Tables  string            // of all schemas
	Comment string            // on the lock table
	Floor   string            // the rows of the _floor table
	Locks   map[string]string // each row, by its name
}

func readBilling(t *testing.T, db *sql.DB) billing {
	t.Helper()
	const query = `SELECT
		(SELECT string_agg(schemaname || '.' || tablename, ' ' ORDER BY schemaname, tablename) FROM pg_tables
			WHERE schemaname NOT IN ('pg_catalog', 'information_schema')),
		COALESCE(obj_description('billing.lockstep_locks'::regclass, 'pg_class'), ''),
		(SELECT COALESCE(string_agg(f::text, ' '), '') FROM billing.lockstep_locks_floor f)`
	b := billing{Locks: map[string]string{}}
	must(t, db.QueryRowContext(t.Context(), query).Scan(&b.Tables, &b.Comment, &b.Floor))

	rows, err := db.QueryContext(t.Context(), "SELECT name, l::text FROM billing.lockstep_locks l")
	must(t, err)
	defer rows.Close()
	for rows.Next() {
		var name, row string
		must(t, rows.Scan(&name, &row))
		b.Locks[name] = row
	}
	must(t, rows.Err())
	return b
}
