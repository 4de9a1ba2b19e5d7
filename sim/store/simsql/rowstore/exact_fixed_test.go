package rowstore_test

import (
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/realdb"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/rowstore"
)

const (
	orders  = "CREATE TABLE t (id INT PRIMARY KEY, n SMALLINT, s VARCHAR(5))"
	money   = "CREATE TABLE t (id INT PRIMARY KEY, m NUMERIC(4,2), plain NUMERIC)"
	rounded = "INSERT INTO t VALUES (1, 0.005, 2.5), (2, -0.005, -2.5), (3, 99.994, 1.50), (4, -0.004, 0.1); " +
		"UPDATE t SET m = 0 WHERE id = 4; SELECT m, plain, m - plain, COALESCE(plain, m) FROM t; SELECT sum(m), sum(plain) FROM t"
	stamped = "CREATE TABLE t (id INT PRIMARY KEY, n INT, at DATETIME ON UPDATE CURRENT_TIMESTAMP)"
	plainU  = "CREATE TABLE t (id INT PRIMARY KEY, u INT, v INT, KEY (u))"
	uniqueU = "CREATE TABLE t (id INT PRIMARY KEY, u INT UNIQUE, v INT)"
	// B waits for an entry of the index on u, and then finds that the row does not match.
	overtaken = "INSERT INTO t VALUES (2, 2, 0), (4, 4, 0); BEGIN; UPDATE t SET v = 1 WHERE u = 2; B BEGIN; B "
	probed    = " WHERE u = 2 AND v = 0; COMMIT; C SELECT v FROM t WHERE id = 2 FOR UPDATE NOWAIT; " +
		"C SELECT v FROM t WHERE u = 2 FOR UPDATE NOWAIT"
	repeatable = "SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ"
	twoRows    = "INSERT INTO t (k) VALUES (1), (2); INSERT INTO t (k) VALUES (3); SELECT id, no, k FROM t"
)

// fixedScripts cover what the random scripts never draw. A statement of the session B or C begins with its name.
var fixedScripts = []struct {
	kind                   dialect.Kind
	table, script, verdict string
}{
	{pg, "CREATE TABLE t (id SERIAL PRIMARY KEY, no BIGSERIAL, k INT)", twoRows, agrees},
	{pg, "CREATE TABLE t (id SERIAL2, no INT GENERATED ALWAYS AS IDENTITY, k INT)", twoRows, agrees},
	{pg, "CREATE TABLE t (id serial4 PRIMARY KEY, no serial8, k INT)", twoRows, agrees},
	{pg, "CREATE TABLE t (id SERIAL, no SERIAL8, k INT)", "INSERT INTO t VALUES (9, NULL, 0); " + twoRows, agrees},
	{pg, "CREATE TABLE t (id SERIAL, no SMALLSERIAL, k INT)", "INSERT INTO t (no) VALUES (9); " + twoRows, agrees},

	{pg, orders, "UPDATE t SET s = 'longer' WHERE id = 2", refused},
	{pg, orders, "UPDATE t SET s = COALESCE(NULL, 'longer', s) WHERE id = 2", refused},
	{pg, orders, "UPDATE t SET n = 40000 WHERE id = 2", refused},
	{pg, orders, "UPDATE t SET n = 200 * 200 WHERE id = 2", refused},
	{pg, orders, "UPDATE t SET n = n + 1 / 0 WHERE id = 2", refused},
	{pg, orders, "DELETE FROM t WHERE id = 2147483647 + 1", refused},
	{pg, orders, "SELECT sum(1 / 0) FROM t", refused},
	{pg, orders, "INSERT INTO t VALUES (1, 0, 'a'), (1, 0, 'a'), (2, 0, 'longer')", refused},
	{pg, orders, "UPDATE t SET s = COALESCE(s, 'longer'), n = n + 40000 WHERE id = 2", agrees},
	{pg, orders, "SELECT id FROM t WHERE n = 40000 OR s = 'longer'", agrees},

	// B may or may not have deleted row 2 before it waits for row 4.
	{pg, uniqueU, "INSERT INTO t VALUES (4, 4, 0), (2, 2, 0); BEGIN; UPDATE t SET v = 1 WHERE id = 4; B DELETE FROM t; " +
		"C INSERT INTO t VALUES (3, 2, 0)", refused},

	{pg, money, rounded, agrees},
	{pg, money, "UPDATE t SET m = 99.995 WHERE id = 2", refused},
	{pg, money, "INSERT INTO t (id, plain) VALUES (1, 1.5), (2, 1.50); SELECT count(DISTINCT plain) FROM t", agrees},
	{pg, money, "INSERT INTO t (id, plain) VALUES (1, 1.5), (2, 1.50); SELECT max(plain) FROM t", refused},
	{innodb, money, rounded, agrees},
	{innodb, money, "INSERT INTO t (id, m) VALUES (1, 99.995)", refused},
	{innodb, money, "INSERT INTO t (id, plain) VALUES (1, 9999999999.5)", refused},
	{innodb, money, "INSERT INTO t VALUES (1, 0, 0); UPDATE t SET m = 0.495, plain = m", agrees},
	{innodb, stamped, "INSERT INTO t (id) VALUES (1); UPDATE t SET at = now(); UPDATE t SET at = NULL; UPDATE t SET at = NULL", agrees},
	{innodb, stamped, "INSERT INTO t (id) VALUES (1); UPDATE t SET n = 1; UPDATE t SET at = NULL", agrees},
	{innodb, stamped, "INSERT INTO t (id) VALUES (1); UPDATE t SET n = 1; UPDATE t SET at = now()", refused},
	{innodb, strings.Replace(stamped, "n INT", "n INT DEFAULT 1", 1), "INSERT INTO t (id, n) VALUES (1, NULL); UPDATE t SET n = n + 1", refused},

	{innodb, plainU, overtaken + "UPDATE t SET v = 2" + probed, agrees},
	{innodb, uniqueU, overtaken + "UPDATE t SET v = 2" + probed, agrees},
	{innodb, plainU, overtaken + "DELETE FROM t" + probed, agrees},
	{innodb, uniqueU, overtaken + "DELETE FROM t" + probed, agrees},
	{innodb, plainU, overtaken + "SELECT v FROM t" + strings.Replace(probed, ";", " FOR UPDATE;", 1), agrees},
	{innodb, uniqueU, overtaken + "SELECT v FROM t" + strings.Replace(probed, ";", " FOR UPDATE;", 1), agrees},

	// When A's statement times out, C begins a new wait, for the gap that A keeps in place of its row.
	{innodb, plainU, repeatable + "; B " + repeatable + "; BEGIN; B BEGIN; B SELECT v FROM t WHERE u = 2 FOR UPDATE; " +
		"INSERT INTO t VALUES (2, 2, 0); C INSERT INTO t VALUES (2, 3, 0); a minute", agrees},

	{innodb, orders, "DELETE FROM t WHERE id = 9223372036854775807 + 1", refused},
	{innodb, orders, "UPDATE t SET n = 1 WHERE id = 1 / 0", refused},
	{innodb, orders, "SELECT id FROM t WHERE id = 9223372036854775807 + 1", refused},
	{innodb, orders, "UPDATE t SET s = 'longer', n = 40000 WHERE id = 2", agrees},
	{innodb, orders, "UPDATE t SET n = 1 WHERE id = 3000000000", refused},
	{innodb, orders, "INSERT INTO t VALUES (1, 0, 'a'), (1, 0, 'a'), (2, 40000, 'longer')", agrees},
}

func compareFixedScripts(t *testing.T, kind dialect.Kind, server *realdb.Server) {
	for _, c := range fixedScripts {
		if c.kind != kind {
			continue
		}
		s := &script{level: "read-committed", schema: []string{c.table}}
		p := &player{}
		p.db = rowstore.New(rowstore.Config{Kind: kind, After: p.after, Isolation: s.level, Exact: true})
		p.prepare(s.schema)
		for text := range strings.SplitSeq(c.script, "; ") {
			m := move{"A", simsql.Statement{Text: text, Line: 1}}
			if text == "a minute" {
				m = move{}
			} else if text[1] == ' ' {
				m.session, m.statement.Text = text[:1], text[2:]
			}
			s.moves, s.results = append(s.moves, m), append(s.results, p.play(m))
		}
		s.results, s.refusal = append(s.results, p.committed()), p.err
		p.db.Close()
		if verdict := s.judge(t, server); verdict != c.verdict {
			t.Errorf("%s; %s: want scripts that %s, but they %s: %v", c.table, c.script, c.verdict, verdict, s.refusal)
		}
	}
}
