package realdb

import (
	"testing"

	"github.com/lockstep-sim/lockstep/sim/store/simsql"
)

func TestHidesRace(t *testing.T) {
	const function = "CREATE FUNCTION book() RETURNS INT AS $$ INSERT INTO t VALUES (1) RETURNING 1 $$ LANGUAGE sql"
	const trigger = "CREATE TRIGGER checked BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION check_it()"
	for _, c := range []struct {
		schema, statement string
		want              bool
	}{
		{"", "INSERT INTO t SELECT 1 WHERE NOT EXISTS (SELECT 1 FROM t)", true},
		{"", "UPDATE t SET n = 1 WHERE id = (SELECT id FROM t WHERE n = 0 LIMIT 1)", true},
		{"", "WITH free AS (SELECT id FROM t) UPDATE t SET n = 1", true},
		{"", "UPDATE t SET n = 1 FROM u WHERE u.n = 0", true},
		{"", "UPDATE t, u SET t.n = 1 WHERE u.n = 0", true},
		{"", "UPDATE t JOIN u ON u.id = t.id SET t.n = 1", true},
		{"", "DELETE FROM t USING u WHERE u.n = 0", true},
		{"", "DELETE t FROM t, u WHERE u.n = 0", true},
		{function, "SELECT book()", true},
		{trigger, "INSERT INTO t VALUES (1)", true},

		{function, "UPDATE t SET n = 1, note = 'SELECT' WHERE n = 0 AND id IN (1, 2)", false},
		{"", "INSERT INTO t (id, n) VALUES (1, 0) ON CONFLICT (id) DO UPDATE SET n = t.n + 1, m = 1", false},
		{trigger, "WITH free AS (SELECT id FROM t) SELECT count(*) FROM free", false},
		{"", "DELETE FROM t WHERE id IN (1, 2)", false},
		{trigger, "SELECT n FROM t WHERE id = (SELECT max(id) FROM t)", false},
	} {
		s, st := &session{db: &DB{}}, simsql.Statement{Text: c.statement}
		s.db.file.learn(c.schema)
		if got := s.hidesRace(st); got != c.want {
			t.Errorf("%s: got %v", c.statement, got)
		}
		s.open = true
		if s.hidesRace(st) {
			t.Errorf("%s hides a race within a transaction", c.statement)
		}
	}
}
