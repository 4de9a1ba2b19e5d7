package schedule

import (
	"strings"
	"testing"
)

// The only win passes a position that differs from a harmless one in nothing but one detail of a value.
func TestSolve_smallDifferences(t *testing.T) {
	long := strings.Repeat("x", 300)
	for name, clients := range map[string]string{
		"in a variable": `client A: UPDATE t SET m = 0.25; UPDATE t SET m = 0.5
client B: x = SELECT m FROM t; UPDATE t SET bad = 1 WHERE m > $x`,
		"in a second variable": `client A: UPDATE t SET m = 1; UPDATE t SET m = 0.5
client B: id, x = SELECT id, m FROM t; UPDATE t SET bad = 1 WHERE m < $x`,
		"in a NULL": `client A: UPDATE t SET m = NULL; UPDATE t SET m = 0.5
client B: id, x = SELECT id, m FROM t; if x IS NULL UPDATE t SET bad = 1 WHERE m = 0.5`,
		"at the end of a text": "client A: UPDATE t SET s = '" + long + "a', m = 1; UPDATE t SET s = '" + long + "b', m = 0.5\n" +
			"client B: x = SELECT s FROM t; UPDATE t SET bad = 1 WHERE s != $x AND m = 0.5",
		"in a row": `client A: UPDATE t SET m = 0.25
client B: UPDATE t SET m = 0.5; UPDATE t SET bad = 1 WHERE m = 0.25`,
	} {
		s := solve(t, `store postgres
sql CREATE TABLE t (id INT PRIMARY KEY, m NUMERIC(4,2), bad INT, s TEXT)
sql INSERT INTO t VALUES (1, 0.5, 0, '`+long+`b')
rule good = 0: SELECT bad FROM t
variant v
puzzle goal good: Break it.
puzzle moves: order
`+clients)
		if s.Variants[0].Win == "" {
			t.Errorf("%s: no win", name)
		}
	}
}

func TestSolve_namesAllRefusedSQL(t *testing.T) {
	text := strings.NewReplacer("uses INT)", "uses INT CHECK (uses < 9))", "AND uses = 0", "RETURNING uses").Replace(coupon)
	_, err := Solver{}.Solve(t.Context(), parse(t, text))
	if err == nil ||
		!strings.Contains(err.Error(), "run CHECK: drop it") || !strings.Contains(err.Error(), "run RETURNING: read") {
		t.Errorf("got %v", err)
	}
}
