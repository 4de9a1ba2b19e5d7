package realdb

import (
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/sim/store/simsql"
)

func TestDependsOnTime(t *testing.T) {
	for statement, want := range map[string]bool{
		"CREATE TABLE t (id INT CHECK (id > 0), at TIMESTAMP(6) DEFAULT NOW(6) ON UPDATE CURRENT_TIMESTAMP, KEY i (at))": false,
		"CREATE TABLE t (at TIMESTAMP DEFAULT timezone('utc', now()), b TIMESTAMP DEFAULT (now()))":                      false,
		"CREATE UNIQUE INDEX i ON t (id, n) WHERE at IS NULL":                                                            false,
		`INSERT INTO "t" ("at", "id") VALUES (now(), 1), (now() + interval '1 day', 2) RETURNING "at"`:                   false,
		"INSERT INTO t (id, at) VALUES (1, NOW()) ON DUPLICATE KEY UPDATE at = VALUES(at)":                               false,
		"INSERT INTO t (day) VALUES (CURRENT_DATE) ON CONFLICT (id) DO UPDATE SET at = EXCLUDED.at":                      false,
		"UPDATE t SET n = n - 1, at = COALESCE(at, now()) WHERE t.at IS NOT NULL":                                        false,
		"UPDATE t SET at = DATE_ADD(NOW(), INTERVAL 5 SECOND)":                                                           false,
		"UPDATE t SET n = 1 WHERE id = (SELECT id FROM t ORDER BY at LIMIT 1 FOR UPDATE SKIP LOCKED)":                    false,
		"SELECT t0.id, t0.at AS at_1, t0.n FROM t t0 ORDER BY t0.at DESC, id":                                            false,

		"CREATE TABLE t (id INT PRIMARY KEY, at TIMESTAMP(0) DEFAULT now(), n INT, UNIQUE (id, n))": false,

		"CREATE TABLE t (id INT, at TIMESTAMP(0) DEFAULT now(), UNIQUE (id, at))":                         true,
		"CREATE TABLE t (at DATE DEFAULT CURRENT_DATE PRIMARY KEY)":                                       true,
		"CREATE TABLE t (at TIMESTAMP(3)); SELECT id FROM t ORDER BY at":                                  true,
		"CREATE TABLE t (at TIMESTAMP(0)); SELECT id FROM t NATURAL JOIN u":                               true,
		"WITH c(x) AS (SELECT now()), o(y) AS (SELECT at FROM t) DELETE FROM t USING c, o WHERE x > y":    true,
		"SELECT 1 FROM (SELECT * FROM t) AS o(id, y) WHERE y > '2030-01-01'":                              true,
		"INSERT INTO t (s) VALUES (now()::varchar(7))":                                                    true,
		"UPDATE t SET at = SYSDATE()":                                                                     true,
		"SELECT id FROM t WHERE at > '2030-01-01'":                                                        true,
		"SELECT count(*) FROM (SELECT at AS a, n FROM t) x WHERE a > '2030-01-01'":                        true,
		"SELECT TIMESTAMPDIFF(SECOND, at, at) FROM t":                                                     true,
		"UPDATE t SET n = TIMESTAMPDIFF(SECOND, '2030-01-01', NOW())":                                     true,
		"CREATE UNIQUE INDEX i ON t (id, at)":                                                             true,
		"UPDATE t SET took = now() - at":                                                                  true,
		"INSERT INTO t (n) VALUES (UNIX_TIMESTAMP() + 10)":                                                true,
		"INSERT INTO t (n) VALUES (extract(epoch FROM now())::int)":                                       true,
		"CREATE TABLE t (at TIMESTAMP, CHECK ((at) <= '2030-01-01'))":                                     true,
		"CREATE TABLE t (at TIMESTAMP, late BOOL GENERATED ALWAYS AS (at > due) STORED)":                  true,
		"CREATE FUNCTION f() RETURNS BOOL AS 'SELECT due < now() FROM t WHERE s = ''x'' ' LANGUAGE sql":   true,
		"CREATE TABLE t (minute TIMESTAMP UNIQUE DEFAULT date_trunc('minute', now()))":                    true,
		"UPDATE t SET at = now() + interval '1 minute' WHERE id = (SELECT id FROM t ORDER BY at LIMIT 1)": true,
		"CREATE FUNCTION f() RETURNS INT AS $$ SELECT 1 FROM t WHERE at < due $$":                         true,
	} {
		var f File
		for text := range strings.SplitSeq(statement, "; ") {
			f.Steps = append(f.Steps, simsql.Statement{Text: text})
		}
		if got := dependsOnTime(f, []string{"at"}); got != want {
			t.Errorf("%s: got %v", statement, got)
		}
	}
}
