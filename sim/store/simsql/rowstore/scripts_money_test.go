package rowstore_test

import (
	"database/sql/driver"

	"github.com/lockstep-sim/lockstep/sim/store/simsql"
)

// hasMoney reports whether the nth script has decimals and times. Half of the scripts of each level and size do.
func hasMoney(n int) bool { return n/4%2 == 1 }

func (g *generator) rarely(statement string) []string {
	if g.IntN(15) > 0 {
		return nil
	}
	return []string{statement}
}

func (g *generator) decimalType() string {
	if g.mysql && g.IntN(10) == 0 {
		return "DECIMAL(6,2) UNSIGNED"
	}
	return pick(g, "NUMERIC(4,2)", "NUMERIC(12,2)", "DECIMAL(3,1)", "DECIMAL(5)", "NUMERIC", "DECIMAL(65,30)")
}

func (g *generator) timeType() string {
	if g.mysql {
		return pick(g, "DATETIME", "DATE", "TIMESTAMP DEFAULT now()", "DATETIME ON UPDATE CURRENT_TIMESTAMP",
			"DATETIME(3) NOT NULL DEFAULT CURRENT_TIMESTAMP(3)")
	}
	return pick(g, "TIMESTAMP", "DATE", "TIMESTAMPTZ DEFAULT now()", "TIMESTAMP(3) WITH TIME ZONE NOT NULL DEFAULT CURRENT_TIMESTAMP")
}

// amount returns a number for m. Some are ties when they are rounded, and some overflow the narrow types.
func (g *generator) amount() driver.Value {
	if g.IntN(8) == 0 {
		return pick[driver.Value](g, int64(0), int64(1), int64(99))
	}
	if g.IntN(12) == 0 {
		return pick[simsql.Decimal](g, "99.994", "99.995", "99.95", "-99.99", "-0.004", "-0.005", "-2.5", "999999999999999999.5")
	}
	return pick[simsql.Decimal](g, "1.25", "1.25", "1.250", "0.5", "0.50", "1.00", "0.1", "0.2", "0.125", "2.5", "1.245")
}

// decimalTemplate returns a statement about m.
func (g *generator) decimalTemplate() string {
	where := g.where()
	if g.IntN(3) == 0 {
		where = pick(g, " WHERE ", " WHERE id = K AND ", " WHERE id = K AND ") +
			pick(g, "m >= M", "m = M", "M < m", "m <> M", "m - M >= 0", "m IN (M, M)", "v < M", "m > v")
	}
	switch n := g.IntN(10); {
	case n < 4:
		return "UPDATE t SET " + pick(g, "m = m - M", "m = m + M", "m = M", "m = M", "m = -m", "m = v", "m = "+g.coalesce()+"(m, 0) + M") + where
	case n < 5:
		return "INSERT INTO t (id, u, m) VALUES (K, U, " + pick(g, "M", "M", "M + M", "NULL") + ")"
	case n < 7:
		return "SELECT " + pick(g, "sum(m)", "sum(m) - M", g.coalesce()+"(sum(m), M)", "min(m), max(m)", "count(DISTINCT m)", "sum(m + v)") + " FROM t" + where
	case n < 9:
		return "SELECT " + pick(g, "m", "m + M", "M - m", g.coalesce()+"(m, M)", "m = M") + " FROM t" + where + pick(g, "", "", " FOR UPDATE")
	}
	return pick(g, "SELECT M + M", "SELECT M", "SELECT M = M", "SELECT id, m FROM t ORDER BY m DESC, id")
}

// timeTemplate returns a statement that writes the column at.
func (g *generator) timeTemplate() string {
	if g.IntN(4) == 0 {
		return "INSERT INTO t (id, u, at) VALUES (K, U, T)"
	}
	return "UPDATE t SET " + pick(g, "v = v + 1, at = T", "v = v + 1, at = T", "at = T, s = S", "at = T", "at = NULL") + g.where()
}
