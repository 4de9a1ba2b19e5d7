package realdb

import "testing"

func TestStepObstacle(t *testing.T) {
	tables := []table{{name: "t", key: []string{"id"}, values: []string{`"Status"`, "snapshot", "key"}}}
	for statement, want := range map[string]string{
		`SELECT a.id, "a"."Status" AS s FROM "t" a WHERE id IN (1, $n) FOR UPDATE SKIP LOCKED`: "",
		`INSERT INTO "t" (id) VALUES (1) ON CONFLICT (id) DO NOTHING`:                          "",
		"BEGIN ISOLATION LEVEL REPEATABLE READ":                                                "",
		"/* load T */ SELECT t1_0.id FROM t /* c */ t1_0 WHERE id = 1 FETCH FIRST 1 ROWS ONLY": "",
		"SELECT count(*) FROM (SELECT id FROM t LIMIT 3) recent":                               "",
		"SELECT max(s.top) + 1 n FROM (SELECT id top, t.key k FROM t) s WHERE k > 0":           "",
		"SELECT CASE WHEN id = 1 THEN 2 END c, 'x' d FROM t a ORDER BY c, d FOR UPDATE OF a":   "",
		"SELECT 1 one FROM t UNION SELECT 2 one":                                               "",
		"DELETE a FROM t a WHERE a.id = 1":                                                     "",
		"WITH a AS (SELECT max(id) top FROM t) UPDATE t SET id = (SELECT top FROM a)":          "",

		"BEGIN ISOLATION LEVEL SERIALIZABLE":                     "BEGIN ISOLATION LEVEL SERIALIZABLE",
		"START TRANSACTION WITH CONSISTENT SNAPSHOT":             "START TRANSACTION WITH CONSISTENT SNAPSHOT",
		"START TRANSACTION /*!40100 WITH CONSISTENT SNAPSHOT */": "/*!40100 WITH CONSISTENT SNAPSHOT */",
		"SELECT id FROM t /*!80000 FOR UPDATE */":                "/*!80000 FOR UPDATE */",
		"LOCK TABLE t IN SHARE ROW EXCLUSIVE MODE":               "LOCK TABLE t IN SHARE ROW …",
		"SELECT DATE_FORMAT(id, '%Y') FROM t":                    "DATE_FORMAT",
		"SELECT snapshot(id) FROM t":                             "snapshot",
		`SELECT "pg_try_advisory_lock"(1)`:                       `"pg_try_advisory_lock"`,
		"SELECT @n := id FROM t":                                 "@n",
		"SELECT xmax FROM t":                                     "xmax",
		"SELECT DISTINCT ON (id) xmax FROM t":                    "xmax",
		"SELECT t.xmax AS xmax FROM t":                           "xmax",
		"SELECT xmax FROM (SELECT max(xmax) xmax FROM t) s":      "xmax",
		"SELECT count(*) FROM t, pg_locks":                       "pg_locks",
		"SELECT count(*) pg_locks FROM t, pg_locks":              "pg_locks",
		"SELECT * FROM t_id_seq AS t_id_seq":                     "t_id_seq",
		"SELECT id FROM t WHERE id REGEXP '1'":                   "REGEXP",
	} {
		if got := stepObstacle(statement, tables); got != want {
			t.Errorf("%s: got %q, want %q", statement, got, want)
		}
	}
}

func TestSchemaObstacle(t *testing.T) {
	for statement, want := range map[string]string{
		"CREATE TABLE t (at TIMESTAMP DEFAULT now())":             "",
		"CREATE TABLE t (at TIMESTAMP DEFAULT clock_timestamp())": "CLOCK_TIMESTAMP",
		"CREATE VIEW v AS SELECT id FROM t":                       "CREATE VIEW v AS SELECT id …",
	} {
		if got := schemaObstacle(statement); got != want {
			t.Errorf("%s: got %q, want %q", statement, got, want)
		}
	}
}
