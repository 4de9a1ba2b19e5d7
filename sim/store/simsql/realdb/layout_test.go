package realdb

import (
	"fmt"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
)

func TestNewLayout(t *testing.T) {
	const unused = `CREATE TABLE IF NOT EXISTS public."Audit" (id INT REFERENCES orders)
CREATE UNIQUE INDEX orders ON "Audit" (id)
CREATE TABLE notes (id INT)
ALTER TABLE ONLY notes ADD FOREIGN KEY (id) REFERENCES "Audit" (id)`
	const used = `CREATE TYPE kind AS ENUM ('a')
CREATE TABLE regions (id INT PRIMARY KEY)
CREATE TABLE shops (id INT PRIMARY KEY REFERENCES regions)
CREATE TABLE counters (id SERIAL)
CREATE TABLE orders (id INT PRIMARY KEY DEFAULT nextval('counters_id_seq'), shop INT REFERENCES shops)
CREATE TABLE watched (id INT)
CREATE TABLE copied AS SELECT 1 AS id
CREATE TABLE draft (id INT)
ALTER TABLE draft RENAME TO final`
	statements := func(lines string) []simsql.Statement {
		return slicex.Map(strings.Split(lines, "\n"), func(text string) simsql.Statement { return simsql.Statement{Text: text} })
	}
	f := File{
		Schema: statements(used + "\n" + unused), Rules: statements("SELECT count(*) FROM WATCHED"),
		Steps: statements("DELETE FROM orders"),
	}
	const kept = "regions shops counters orders watched copied final"
	tables := slicex.Map(strings.Fields("Audit notes "+kept), func(name string) table { return table{name: name} })
	l := newLayout(f, tables, []simsql.Row{{Table: "copied"}})
	if got := strings.Join(l.unused, "\n"); got != unused {
		t.Errorf("it leaves out:\n%s", got)
	}
	if got := fmt.Sprint(slicex.Map(l.tables, func(t table) string { return t.name })); got != "["+kept+"]" {
		t.Errorf("it keeps %s", got)
	}
}
