package rowstore_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/rowstore"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

func newExact(t testing.TB, kind dialect.Kind) *player {
	p := &player{}
	p.db = rowstore.New(rowstore.Config{Kind: kind, After: p.after, Exact: true})
	t.Cleanup(p.db.Close)
	p.prepare([]string{
		"CREATE TABLE t (id INT PRIMARY KEY, n SMALLINT NOT NULL DEFAULT 0, s VARCHAR(5), at TIMESTAMP DEFAULT CURRENT_TIMESTAMP)",
		"INSERT INTO t (id, s) VALUES (1, 'paid'), (2, 'New')",
		"CREATE TABLE names (id INT PRIMARY KEY, u INT UNIQUE)", "INSERT INTO names VALUES (2, 2), (4, 4)",
	})
	if p.err != nil {
		t.Fatal(p.err)
	}
	return p
}

// In each script, "^" marks where the last statement is refused. A statement of the session B begins with "B ".
func TestExact_refusals(t *testing.T) {
	for _, c := range []struct {
		kind        dialect.Kind
		script, why string
	}{
		{pg, "SELECT 1 FROM t ^JOIN t u ON true", "run JOIN"},
		{pg, "SELECT n FROM t ^GROUP BY n", "run GROUP BY"},
		{pg, "SELECT ^(SELECT 1)", "a subquery"},
		{pg, "SELECT ^now()", "the function now()"},
		{pg, "SELECT ^GET_LOCK('a', 1)", "the function GET_LOCK()"},
		{pg, "SELECT ^at FROM t", "the column at of type TIMESTAMP"},
		{pg, "^SELECT * FROM t", "SELECT * with the column at"},
		{pg, "UPDATE t SET at = ^now() + 1", "the function now()"},
		{pg, "UPDATE t SET at = ^'2027-01-01'", "a value for the column at"},
		{pg, "UPDATE t SET n = ^now()", "now() for the column n"},
		{pg, "DELETE FROM t WHERE n < ^CURRENT_TIMESTAMP", "CURRENT_TIMESTAMP"},
		{pg, "CREATE TABLE u (at TIMESTAMP ^UNIQUE)", "a key on the column at"},
		{innodb, "^UPDATE t SET s = 'paid', at = now() WHERE id = 1", "whether MySQL counts the row as changed"},
		{pg, "CREATE INDEX i ON t (n, ^lower(s))", "an index on an expression"},
		{pg, "CREATE TABLE u (at TIMESTAMP DEFAULT ^now() + interval '1 day')", "a computed default"},
		{innodb, "CREATE TABLE u (at DATETIME DEFAULT ^(now() + INTERVAL 1 DAY))", "a computed default"},
		{pg, "SELECT ^IFNULL(1, 2)", "the function IFNULL()"},
		{innodb, "SELECT ^IFNULL(1, 2, 3)", "with 3 arguments"},
		{pg, "^UPDATE t SET s = 123456 WHERE id = 1", "may not fit the column s"},
		{innodb, "SELECT 1 FROM t WHERE s = ^1", "an integer in the place of a text"},
		{pg, "SELECT ^1e3", "the number 1e3"},
		{pg, "SELECT 1.5 ^* 2", "* with a decimal"},
		{pg, "SELECT 999999999999999999.5 ^+ 0.5", "999999999999999999.5 + 0.5"},
		{pg, "UPDATE t SET n = ^1.5", "a decimal in the place of an integer"},
		{pg, "INSERT INTO t (id) ^SELECT 1", "INSERT … SELECT"},
		{pg, "SELECT n FROM t FOR UPDATE ^SKIP LOCKED", "SKIP LOCKED"},
		{pg, "INSERT INTO t (id) VALUES (1) ^ON CONFLICT DO NOTHING", "ON CONFLICT"},
		{pg, "BEGIN ^ISOLATION LEVEL SERIALIZABLE", "run ISOLATION LEVEL SERIALIZABLE"},
		{pg, "SELECT n FROM t ^for share", "run FOR SHARE"},
		{pg, "SELECT n FROM t WHERE id = 1 ^FOR NO KEY UPDATE", "run FOR NO KEY UPDATE"},
		{pg, "SELECT n FROM t ^FOR UPDATE OF t", "run FOR UPDATE OF"},
		{pg, "SELECT t^.* FROM t", "as in t.*"},
		{pg, "SELECT 1 FROM t ^LEFT OUTER JOIN names ON true", "run LEFT OUTER JOIN"},
		{pg, "SELECT 1 FROM t WHERE id IN ^(SELECT 1)", "a subquery"},
		{pg, "SELECT 1 FROM t WHERE ^EXISTS (SELECT 1)", "a subquery"},
		{pg, "INSERT INTO t (id) VALUES (3) ^RETURNING id", "run RETURNING"},
		{pg, "UPDATE t SET n = 1 ^FROM names", "two tables"},
		{pg, "SELECT n FROM t ^FOR", `"FOR" here`},
		{innodb, "SELECT n FROM t ^LOCK IN SHARE MODE", "run LOCK IN SHARE MODE"},
		{innodb, "SELECT n FROM t LIMIT 0^, 1", "a LIMIT with an offset"},
		{innodb, "DELETE FROM t ^LIMIT 1", "DELETE with ORDER BY or LIMIT"},
		{pg, "^SAVEPOINT s", "SAVEPOINT"},
		{pg, "UPDATE t SET ^id = 3", "a primary key"},
		{pg, `SELECT ^"N" FROM t`, "has no column N"},
		{pg, "SELECT 1 FROM ^u", "there is no table u"},
		{pg, "^SELECT NULL + NULL", "are NULL"},
		{pg, "SELECT 5^%-2", "needs a space"},
		{pg, "SELECT ^‘a’", "straight quotes"},
		{pg, "SELECT 2147483647 ^+ 1", "out of its type's range"},
		{pg, "^UPDATE t SET n = 40000 WHERE id = 1", "may not fit the column n"},
		{pg, "^UPDATE t SET s = 'longer' WHERE id = 1", "may not fit the column s"},
		{pg, "^UPDATE t SET s = 'longer' WHERE id = 9", "may not fit the column s"},
		{pg, "^SELECT max(s) FROM t", "depends on the server's collation"},
		{pg, "^SELECT id FROM t LIMIT 1", "no ORDER BY"},
		{innodb, "SELECT 1 FROM t WHERE s = ^'Paid'", "both 'paid' and 'Paid'"},
		{innodb, "SELECT 1 FROM t WHERE s = ^'é'", "the character 'é'"},
		{innodb, "SELECT 1 FROM t WHERE id = ^'1'", "a text in the place of an integer"},
		{innodb, "SELECT 7 ^/ 2", "the division of 7 by 2"},
		{innodb, "BEGIN; ^SELECT 1 FROM t WHERE id = NULL", "takes no snapshot"},
		{innodb, "BEGIN; UPDATE t SET n = 1 WHERE id > 1; B ^INSERT INTO t (id) VALUES (0)", "the index that MySQL chooses"},
		{innodb, "BEGIN; INSERT INTO names VALUES (1, 1); B ^SELECT id FROM names WHERE id IN (2, 2) FOR UPDATE NOWAIT", "the index that MySQL chooses"},
		{innodb, "DELETE FROM t WHERE id = 1; BEGIN; DELETE FROM t WHERE id = 1; B ^DELETE FROM t WHERE id = 1", "purged"},
		{innodb, "BEGIN; UPDATE names SET u = 2 WHERE id = 4; B ^INSERT INTO names VALUES (5, 4)", "a failed statement"},
		{innodb, "^INSERT INTO t (id) VALUES (3)" + manyRows(), "more than 1,000 rows"},
	} {
		p, offset := newExact(t, c.kind), 0
		for text := range strings.SplitSeq(c.script, "; ") {
			text, isB := strings.CutPrefix(text, "B ")
			offset = strings.Index(text, "^")
			p.play(move{map[bool]string{false: "A", true: "B"}[isB], simsql.Statement{Text: strings.Replace(text, "^", "", 1), Line: 1}})
		}
		if r, ok := errors.AsType[*simsql.Refusal](p.err); !ok || r.Offset != offset || !strings.Contains(r.Why, c.why) ||
			r.Inexact && r.Instead == "" {
			t.Errorf("%.80s: got %#v, want %q at %d", c.script, p.err, c.why, offset)
		}
	}
}

func manyRows() (values string) {
	for id := range sqltext.MaxRows - 2 {
		values += ", (" + simsql.Value(int64(id+4)) + ")"
	}
	return values
}

// FuzzExact checks that no statement makes the model panic, or names a position outside it.
func FuzzExact(f *testing.F) {
	for n := range 40 {
		s := newScript([]dialect.Kind{pg, innodb}[n%2], n)
		f.Add(s.schema[0], n%2 == 1)
		for _, m := range s.moves {
			f.Add(simsql.Shown(m.statement), n%2 == 1)
		}
	}
	f.Fuzz(func(t *testing.T, text string, onMySQL bool) {
		p := newExact(t, map[bool]dialect.Kind{false: pg, true: innodb}[onMySQL])
		s := simsql.Statement{Text: text, Line: 1}
		for range sqltext.Variables(text) {
			s.Args = append(s.Args, nil)
		}
		if r, ok := errors.AsType[*simsql.Refusal](p.db.Prepare(s)); ok && (r.Offset > len(text) || r.Why == "") {
			t.Errorf("got %#v", r)
		}
		p.committed()
		cfg := rowstore.Config{Kind: map[bool]dialect.Kind{false: pg, true: innodb}[onMySQL], Exact: true}
		table := simsql.Statement{Text: "CREATE TABLE t (id INT PRIMARY KEY, m NUMERIC(4,2), at DATE)", Line: 1}
		rowstore.Review(cfg, []simsql.Statement{table, s}, []simsql.Statement{s})
	})
}
