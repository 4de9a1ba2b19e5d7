package rowlock_test

import (
	"context"
	"errors"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-sql-driver/mysql"

	"github.com/lockstep-sim/lockstep/impl/fencing/sqlfencing"
	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// sqlTests cover the SQL that a caller gives to a Tx.
var sqlTests = suite{
	"Tx_storesLiterals":           storesLiterals,
	"Tx_findsEveryCommit":         findsEveryCommit,
	"Tx_jsonbOperators":           jsonbOperators,
	"Tx_arguments":                arguments,
	"Tx_rowCountAfterCall":        rowCountAfterCall,
	"Tx_wouldEnd":                 wouldEnd,
	"Tx_harmless":                 harmless,
	"InLease_hiddenCommit":        hiddenCommit,
	"InTx_commitThenDeadlock":     commitThenDeadlock,
	"Each_stopsEarly":             eachStopsEarly,
	"Each_statementInside":        eachStatementInside,
	"Tx_bulkLoad":                 bulkLoad,
	"Each_failsAfterTheStop":      eachFailsAfterTheStop,
	"Tx_warningsAfterLoad":        warningsAfterLoad,
	"Tx_temporaryTableFirst":      temporaryTableFirst,
	"Tx_operatorWithoutArguments": operatorWithoutArguments,
	"InLease_nestedTry":           nestedTry,
	"InLease_requests":            leaseRequests,
}

// multi returns the world through connections that accept several statements in one text.
func (w *world) multi(t *testing.T) *world {
	if w.Kind() != dialect.KindMySQL {
		return w
	}
	return w.with(t, "multiStatements=true")
}

func jsonbOperators(t *testing.T, w *world) {
	w.only(t, dialect.KindPostgres)
	var found bool
	err := w.rows.InTx(t.Context(), rowlock.Wait{}, func(ctx context.Context, tx *rowlock.Tx) error {
		return tx.One(ctx, `SELECT '{"a": 1}'::jsonb ? $1 AND '{"b": 1}'::jsonb ?| '{a,b}'`, []any{"a"}, &found)
	})
	if !found || err != nil {
		t.Errorf("got %v, %v", found, err)
	}
}

func operatorWithoutArguments(t *testing.T, w *world) {
	w.only(t, dialect.KindPostgres)
	const query = `SELECT '{"a": 1}'::jsonb ? 'a' AND {now} > 0`
	check := func(ctx context.Context, c sqlfencing.Conn, query string) {
		var found bool
		if err := c.One(ctx, query, nil, &found); !found || err != nil {
			t.Errorf("%T: One = %v, %v", c, found, err)
		}
		_, err := c.Exec(ctx, query)
		wantErr(t, "Exec", err, nil)
	}
	check(t.Context(), w.rows, query)
	check(t.Context(), sqlfencing.On(w.DB, w.Dialect), query)
	table := w.numbers(t, 1)
	err := w.rows.InTx(t.Context(), rowlock.Wait{}, func(ctx context.Context, tx *rowlock.Tx) error {
		check(ctx, tx, query+" FROM "+table+" {lock}")
		return nil
	})
	wantErr(t, "InTx", err, nil)
}

func eachStopsEarly(t *testing.T, w *world) {
	m, table := w.mutex(t, rowlock.MutexConfig{}), w.numbers(t, 3)
	lease := acquire(t, m)
	sqltest.Must(t, writeInLease(t.Context(), lease, table, 1, nothing))
	err := rowlock.InLease(t.Context(), lease, func(ctx context.Context, tx *rowlock.Tx) error {
		calls := 0
		err := tx.Each(ctx, "SELECT id FROM "+table, nil, func(func(...any) error) error {
			calls++
			return errWork
		})
		if err != errWork || calls != 1 {
			t.Errorf("Each = %v after %d calls, want the callback's error after one", err, calls)
		}
		_, err = tx.Exec(ctx, "UPDATE "+table+" SET value = 2 WHERE id = 2")
		wantErr(t, "the next statement", err, nil)
		return nil
	})
	wantErr(t, "InLease", err, nil)
	release(t, lease)
	w.wantNumber(t, table, 1, 1)
	w.wantNumber(t, table, 2, 2)
}

func eachStatementInside(t *testing.T, w *world) {
	table := w.numbers(t, 3)
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second) // a statement that is sent may hang
	defer cancel()
	update := func(ctx context.Context, tx *rowlock.Tx) error {
		_, err := tx.Exec(ctx, "UPDATE "+table+" SET value = value + 1 WHERE id = 2")
		return err
	}
	inEach := func(want error) func(context.Context, *rowlock.Tx) error {
		return func(ctx context.Context, tx *rowlock.Tx) error {
			return errors.Join(tx.Each(ctx, "SELECT id FROM "+table+" WHERE id <> 2", nil, func(scan func(...any) error) error {
				wantErr(t, "Exec", update(ctx, tx), want)
				wantErr(t, "One", tx.One(ctx, "SELECT 1", nil, new(int)), want)
				wantErr(t, "Try", tx.Try(ctx, func(context.Context) error { return nil }), want)
				return scan(new(int))
			}), update(ctx, tx))
		}
	}
	if w.Kind() == dialect.KindSQLite {
		wantErr(t, "InTx", w.rows.InTx(ctx, rowlock.Wait{}, inEach(nil)), nil)
		w.wantNumber(t, table, 2, 3)
		return
	}
	m := w.mutex(t, rowlock.MutexConfig{})
	lease := acquire(t, m)
	wantErr(t, "InLease", rowlock.InLease(ctx, lease, inEach(lock.ErrInvalid)), nil)
	_, err := m.TryAcquire(ctx, lease.Key())
	wantErr(t, "a second client", err, lock.ErrHeld)
	release(t, lease)
	w.wantNumber(t, table, 2, 1)
}

// MySQL 9 commits before a bulk load, even if that fails.
func bulkLoad(t *testing.T, w *world) {
	w.only(t, dialect.KindMySQL)
	table := w.numbers(t, 1)
	w.afterWrite(t, table, func(ctx context.Context, tx *rowlock.Tx) {
		for _, clause := range []string{"ALGORITHM=BULK", "algorithm = bulk", "/*! ALGORITHM = BULK */"} {
			_, err := tx.Exec(ctx, "LOAD DATA FROM INFILE '/missing.csv' INTO TABLE "+table+" "+clause)
			wantErr(t, clause, err, lock.ErrInvalid)
		}
	})
}

// The query fails in a row that the callback never sees.
func eachFailsAfterTheStop(t *testing.T, w *world) {
	w.only(t, dialect.KindPostgres)
	err := w.rows.InTx(t.Context(), rowlock.Wait{}, func(ctx context.Context, tx *rowlock.Tx) error {
		const query = "SELECT 1 / (3 - n) FROM generate_series(1, 3) AS n"
		err := tx.Each(ctx, query, nil, func(func(...any) error) error { return errWork })
		wantNot(t, "Each", err, errWork)
		wantNot(t, "Each", err, nil)
		return nil
	})
	wantErr(t, "InTx", err, rowlock.ErrAborted)
}

func warningsAfterLoad(t *testing.T, w *world) {
	w.only(t, dialect.KindMySQL)
	table := w.numbers(t, 1)
	w.Exec(t, "SET GLOBAL local_infile = ON")
	mysql.RegisterReaderHandler(table, func() io.Reader { return strings.NewReader("1\t0\n2\t0\n") })
	defer mysql.DeregisterReaderHandler(table)
	w.afterWrite(t, table, func(ctx context.Context, tx *rowlock.Tx) {
		_, err := tx.Exec(ctx, "LOAD DATA LOCAL INFILE 'Reader::"+table+"' INTO TABLE "+table)
		wantErr(t, "LOAD DATA", err, nil)
		var level, code, message string
		if err := tx.One(ctx, "SHOW WARNINGS", nil, &level, &code, &message); !strings.Contains(message, "Duplicate") {
			t.Errorf("SHOW WARNINGS = %q, %v, want the duplicate row", message, err)
		}
	})
}

func temporaryTableFirst(t *testing.T, w *world) {
	w.only(t, dialect.KindMySQL)
	w.afterWrite(t, w.numbers(t, 1), func(ctx context.Context, tx *rowlock.Tx) {
		const text = "CREATE TEMPORARY TABLE basket (n INT); INSERT INTO basket VALUES (1); DROP TEMPORARY TABLE basket; SELECT 1"
		_, err := tx.Exec(ctx, text)
		wantErr(t, text, err, nil)
	})
}

func arguments(t *testing.T, w *world) {
	w.only(t, dialect.KindPostgres)
	read := func(w *world, query string, args ...any) (got string, err error) {
		err = w.rows.InTx(t.Context(), rowlock.Wait{}, func(ctx context.Context, tx *rowlock.Tx) error {
			return tx.One(ctx, query, args, &got)
		})
		return got, err
	}
	for query, want := range map[string]string{
		`SELECT 'yes' WHERE 'a' LIKE 'a' ESCAPE '\' AND 'x' = ? -- the user's name`: "yes",
		`SELECT ?::text || $1`: "xx",
	} {
		if got, err := read(w, query, "x"); got != want || err != nil {
			t.Errorf("%s = %q, %v, want %q", query, got, err, want)
		}
	}
	if got, err := read(w.with(t, "standard_conforming_strings=off"), `SELECT 'a\' ?' -- '`); err == nil && got != "a' ?" {
		t.Errorf("with another setting, the literal became %q", got)
	}
}

func rowCountAfterCall(t *testing.T, w *world) {
	w.only(t, dialect.KindMySQL)
	table, procedure := w.numbers(t, 1), w.table("inserts")
	w.Exec(t, "CREATE PROCEDURE "+procedure+"() INSERT INTO "+table+" VALUES (2, 0), (3, 0)")
	w.afterWrite(t, table, func(ctx context.Context, tx *rowlock.Tx) {
		if n, err := tx.Exec(ctx, "CALL "+procedure+"()"); n != 2 || err != nil {
			t.Errorf("CALL = %d, %v, want 2 rows", n, err)
		}
		var n int
		for _, query := range []string{"SELECT row_count()", "SHOW COUNT(*) WARNINGS"} {
			wantErr(t, query, tx.One(ctx, query, nil, &n), lock.ErrInvalid)
		}
		_, err := tx.Exec(ctx, "DELETE FROM "+table+" WHERE id = 2")
		wantErr(t, "DELETE", err, nil)
		if err := tx.One(ctx, "SELECT ROW_COUNT()", nil, &n); n != 1 || err != nil {
			t.Errorf("ROW_COUNT() after DELETE = %d, %v", n, err)
		}
	})
}

// afterWrite runs statements in a transaction that has written, and then rolls it back. It fails
// the test if the transaction has ended earlier.
func (w *world) afterWrite(t *testing.T, table string, statements func(context.Context, *rowlock.Tx)) {
	t.Helper()
	err := w.multi(t).rows.InTx(t.Context(), rowlock.Wait{}, func(ctx context.Context, tx *rowlock.Tx) error {
		_, err := tx.Exec(ctx, "UPDATE "+table+" SET value = 7")
		wantErr(t, "UPDATE", err, nil)
		statements(ctx, tx)
		wantErr(t, "reading the write", tx.One(ctx, "SELECT id FROM "+table+" WHERE value = 7", nil, new(int)), nil)
		return errWork
	})
	wantErr(t, "InTx", err, errWork)
	w.wantNumber(t, table, 1, 0)
}

func wouldEnd(t *testing.T, w *world) {
	table := w.numbers(t, 1)
	update := "UPDATE " + table + " SET value = 1"
	texts := []string{
		"COMMIT", " /* done */ commit;", "-- undo\nROLLBACK", ";COMMIT", update + "; COMMIT", "BEGIN; " + update + "; COMMIT;",
	}
	texts = append(texts, map[dialect.Kind][]string{
		dialect.KindSQLite: {
			"END", "\ufeffCOMMIT", "COMMIT; SELECT '",
			"CREATE TRIGGER never AFTER DELETE ON " + table + " BEGIN SELECT 1; END; END",
		},
		dialect.KindPostgres: {
			"END", "ABORT", "/* a /* b */ c */ COMMIT", "COMMIT AND CHAIN", "PREPARE TRANSACTION 'x'",
			`SELECT 'a\''; COMMIT; -- '`, "CREATE PROCEDURE never() BEGIN ATOMIC END; END",
		},
		dialect.KindMySQL: {
			"BEGIN", "START TRANSACTION", "TRUNCATE TABLE " + table, "CREATE TABLE IF NOT EXISTS " + table + " (n INT)",
			"ANALYZE TABLE " + table, "/*!40000 ALTER TABLE " + table + " DISABLE KEYS */", "/*!99999 SELECT */ COMMIT",
			"SET STATEMENT max_statement_time = 9 FOR TRUNCATE " + table, "BEGIN NOT ATOMIC COMMIT; END",
			"IF 1 THEN COMMIT; END IF", "CALL anything(); " + update,
			"SET PASSWORD FOR nobody = 'x'", "CACHE INDEX " + table + " IN default", "LOAD INDEX INTO CACHE " + table,
			"SET @a = (1), autocommit = 1; " + update, "SET foreign_key_checks = 0, @@SESSION.`autocommit` := 1; " + update,
			"SET STATEMENT unique_checks = 0 FOR CALL anything(); " + update,
		},
	}[w.Kind()]...)
	w.afterWrite(t, table, func(ctx context.Context, tx *rowlock.Tx) {
		for _, text := range texts {
			_, err := tx.Exec(ctx, text)
			wantErr(t, text, err, lock.ErrInvalid)
			wantErr(t, text, tx.One(ctx, text, nil), lock.ErrInvalid)
		}
	})
}

func harmless(t *testing.T, w *world) {
	table := w.numbers(t, 1)
	texts := []string{
		"SAVEPOINT mine", "CREATE TEMPORARY TABLE " + table + "_scratch (n INT)", "ROLLBACK TO SAVEPOINT mine",
		"RELEASE SAVEPOINT mine", "/* one */ SELECT CASE WHEN 1 = 1 THEN 1 /* two */ END", "SELECT '; COMMIT'; SELECT 2;",
	}
	texts = append(texts, map[string][]string{
		"sqlite": {"CREATE TRIGGER once AFTER DELETE ON " + table + " BEGIN SELECT 1; SELECT 2; END"},
		"postgres": {
			"CREATE FUNCTION once() RETURNS int BEGIN ATOMIC SELECT 1; END", "DO $$ BEGIN PERFORM 1; END $$",
			"SET LOCAL work_mem = '8MB'",
		},
		"mysql": {"CALL " + table + "_reads()", "DO 1", `SELECT 'it\'s over; commit'`},
		"mariadb": {
			"CALL " + table + "_reads()", "CREATE OR REPLACE TEMPORARY TABLE " + table + "_scratch (n INT)",
			"BEGIN NOT ATOMIC DECLARE n INT; IF 1 THEN SET n = 1; END IF; END", "ANALYZE SELECT 1",
			"EXECUTE IMMEDIATE 'SELECT 1'", "SET STATEMENT max_statement_time = 9 FOR SELECT 1 FOR UPDATE",
		},
	}[w.Name]...)
	if w.Kind() == dialect.KindMySQL {
		w.Exec(t, "CREATE PROCEDURE "+table+"_reads() SELECT 1")
		texts = append(texts, `SELECT ('Don\'t; drop it, it\'s mine')`, "SET @a = CONCAT('a', 'b'), @b := 2; SELECT @a",
			"SET FOREIGN_KEY_CHECKS=0; SELECT 1; SET @@session.foreign_key_checks = 1",
			"SELECT id FROM "+table+` WHERE 'a' IN ('it\'s', 'x') {lock} -- user's`)
	}
	w.afterWrite(t, table, func(ctx context.Context, tx *rowlock.Tx) {
		for _, text := range texts {
			_, err := tx.Exec(ctx, text)
			wantErr(t, text, err, nil)
		}
	})
}

func hiddenCommit(t *testing.T, w *world) {
	w.only(t, dialect.KindMySQL)
	m, table := w.mutex(t, rowlock.MutexConfig{}), w.numbers(t, 1)
	w.Exec(t, "CREATE TABLE "+table+"_scratch (n INT)")
	var texts []string
	for name, body := range map[string]string{
		"truncates": "TRUNCATE " + table + "_scratch",
		"chains":    "COMMIT; START TRANSACTION; SELECT 1",
		"fails":     "COMMIT; START TRANSACTION; SIGNAL SQLSTATE '45000'",
	} {
		w.Exec(t, "CREATE PROCEDURE "+w.table(name)+"() BEGIN "+body+"; END")
		texts = append(texts, "CALL "+w.table(name)+"()")
	}
	if w.Name == "mariadb" {
		texts = append(texts, "EXECUTE IMMEDIATE 'TRUNCATE "+table+"_scratch'")
	}
	for _, text := range texts {
		work := func(ctx context.Context, tx *rowlock.Tx) {
			err := tx.Each(ctx, text, nil, func(func(...any) error) error { return nil })
			wantErr(t, text, err, rowlock.ErrAborted)
			wantErr(t, text, err, lock.ErrUnknownOutcome)
			_, err = tx.Exec(ctx, "UPDATE "+table+" SET value = 1")
			wantErr(t, "the statement after "+text, err, rowlock.ErrAborted)
		}
		lease := acquire(t, m)
		err := rowlock.InLease(t.Context(), lease, func(ctx context.Context, tx *rowlock.Tx) error {
			work(ctx, tx)
			wantErr(t, "the lease after "+text, lease.Err(), lock.ErrLost)
			return nil
		})
		wantErr(t, "InLease", err, lock.ErrNotHeld)
		wantErr(t, "Release", lease.Release(t.Context()), lock.ErrNotHeld)
		err = w.rows.InTx(t.Context(), rowlock.NoWait(), func(ctx context.Context, tx *rowlock.Tx) error {
			work(ctx, tx)
			return nil
		})
		wantErr(t, "InTx", err, rowlock.ErrAborted)
		w.wantNumber(t, table, 1, 0)
	}
}

func commitThenDeadlock(t *testing.T, w *world) {
	w.only(t, dialect.KindMySQL)
	table, procedure := w.numbers(t, 1), w.table("deadlocks")
	w.Exec(t, "CREATE PROCEDURE "+procedure+"() BEGIN START TRANSACTION; ROLLBACK; "+
		"SIGNAL SQLSTATE '40001' SET MYSQL_ERRNO = 1213; END")
	work := func(ctx context.Context, tx *rowlock.Tx) error {
		_, err := tx.Exec(ctx, "UPDATE "+table+" SET value = value + 1")
		wantErr(t, "UPDATE", err, nil)
		_, err = tx.Exec(ctx, "CALL "+procedure+"()")
		return err
	}
	err := w.rows.InTx(t.Context(), rowlock.Wait{}, work)
	wantErr(t, "InTx", err, lock.ErrUnknownOutcome)
	if w.Dialect.Class(err).Transient() {
		t.Errorf("%v invites a retry", err)
	}
	w.wantNumber(t, table, 1, 1)

	lease := acquire(t, w.mutex(t, rowlock.MutexConfig{}))
	wantErr(t, "InLease", rowlock.InLease(t.Context(), lease, work), lock.ErrUnknownOutcome)
	wantErr(t, "the lease", lease.Err(), lock.ErrLost)
}

func nestedTry(t *testing.T, w *world) {
	m, table := w.mutex(t, rowlock.MutexConfig{}), w.numbers(t, 1)
	lease := acquire(t, m)
	err := rowlock.InLease(t.Context(), lease, func(ctx context.Context, tx *rowlock.Tx) error {
		wantErr(t, "Try", tx.Try(ctx, func(context.Context) error { return errWork }), errWork)
		_, err := tx.Exec(ctx, "UPDATE "+table+" SET value = 1")
		return err
	})
	wantErr(t, "InLease", err, nil)
	release(t, lease)
	w.wantNumber(t, table, 1, 1)
}

// leaseRequests pins the requests of a lock, of ordinary statements and of a release.
func leaseRequests(t *testing.T, w *world) {
	m, table := w.mutex(t, rowlock.MutexConfig{CheckEvery: time.Hour}), w.numbers(t, 1)
	release(t, acquire(t, m)) // checks the server, and creates the row
	w.Tap.Requests()
	lease, err := m.TryAcquire(t.Context(), key)
	sqltest.Must(t, err)
	sqltest.Must(t, rowlock.InLease(t.Context(), lease, func(ctx context.Context, tx *rowlock.Tx) error {
		for _, text := range []string{
			"insert into " + table + " values (2, 0);", "/* a */ UPDATE " + table + " SET value = 1",
			"(SELECT 1)", "WITH a AS (SELECT 1) SELECT * FROM a", "DELETE FROM " + table,
		} {
			_, err := tx.Exec(ctx, text)
			wantErr(t, text, err, nil)
		}
		return nil
	}))
	release(t, lease)
	requests := slices.DeleteFunc(w.Tap.Requests(), func(r string) bool {
		return strings.HasPrefix(r, "SHOW") // follows a locking statement that took long
	})
	if want := 2 + 2 + 5 + 1; len(requests) != want { // lock, savepoint, statements, release
		t.Errorf("%d requests, want %d: %q", len(requests), want, requests)
	}
}
