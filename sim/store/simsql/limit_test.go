package simsql

import (
	"database/sql/driver"
	"testing"
)

func TestWithoutLimits(t *testing.T) {
	for query, want := range map[string]string{
		"SELECT $a FROM t LIMIT $b OFFSET $c FOR UPDATE":                     "SELECT 1 FROM t FOR UPDATE",
		"SELECT n FROM t LIMIT 2, 1":                                         "SELECT n FROM t",
		"SELECT n FROM t ORDER BY n offset 0 rows fetch first $a rows only":  "SELECT n FROM t ORDER BY n",
		"SELECT max(n) FROM (SELECT n FROM t LIMIT $a) s WHERE n IN ($b, 7)": "SELECT max(n) FROM (SELECT n FROM t) s WHERE n IN (2, 7)",
		"SELECT offset, 'LIMIT 1' FROM t WHERE n = $a":                       "SELECT offset, 'LIMIT 1' FROM t WHERE n = 1",
	} {
		whole, limited := WithoutLimits(Statement{Text: query, Args: []driver.Value{1, 2, 3}})
		if got := Shown(whole); got != want || limited != (whole.Text != query) {
			t.Errorf("%s: got %s, %v", query, got, limited)
		}
	}
}
