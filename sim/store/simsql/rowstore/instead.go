package rowstore

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// Advice that several refusals share.
const (
	leaveOut     = "leave it out"
	readFirst    = `read the value into a variable first, as in "n = SELECT …", and use $n or "if n …"`
	oneTable     = `use one table in each statement, and pass values on in variables, as in "n = SELECT …" and $n`
	skipRows     = "skip the rows in the WHERE, as in id > $last"
	twoSteps     = `write two statements, as in "if n > 0 UPDATE …" and "if n = 0 UPDATE …"`
	upsert       = `write "n = INSERT … or-continue" for a duplicate that is harmless, or "n = UPDATE …; if n = 0 INSERT …"`
	onlyStoreNow = "now() can only be stored, as the whole value of a column; to compare times, use a BIGINT and constants"
	orderByKey   = "add an ORDER BY that ends with the primary key"
	byWholeKey   = "find one row in each statement, by = on its whole primary key"
	fewerClients = "let only two clients compete for the row"
	keepRow      = "mark the row with an UPDATE of a column outside all keys, instead of deleting it or changing its key"
	noSavepoint  = "leave the savepoint out, or end the transaction and begin another"
	otherLevel   = "use READ COMMITTED or REPEATABLE READ"
	forUpdate    = "write FOR UPDATE, if no two readers need the row at once"

	// $i is an integer, so it cannot replace a text that is compared, or that names a lock.
	ownLine    = `give each client a "client" line of its own`
	asConstant = "write its result as a constant; if that differs between the clients of a group, " + ownLine
)

// otherVerb has the advice for statements that the model lacks, by their first word.
var otherVerb = map[string]string{
	"ALTER":    `write the table's final form in its CREATE TABLE; "when variant=…" lets variants differ`,
	"CALL":     "write the procedure's statements as steps",
	"DROP":     "leave it out, because each run begins with an empty database",
	"LOCK":     "lock one agreed row with SELECT … FOR UPDATE",
	"MERGE":    upsert,
	"REPLACE":  "write a DELETE and an INSERT",
	"TRUNCATE": "write DELETE FROM",
	"WITH":     readFirst,
}

// otherKind has the advice for a value of the wrong kind, by the kind that is needed.
var otherKind = map[kind]string{
	integer: "write a whole number without quotes, or change the column's type",
	decimal: "write a number without quotes, such as 12.50",
	text:    "put a constant in single quotes; for $i or a variable, make the column a BIGINT, or " + ownLine,
	boolean: "write TRUE, FALSE or a comparison",
}

// otherType returns the advice for reading a column whose type the model lacks.
func otherType(c column) string {
	switch name := c.typ.name; {
	case slices.Contains(timeTypes, name):
		return "use a BIGINT with constants for the time, or a BOOLEAN for whether it is set"
	case slices.Contains([]string{"FLOAT", "FLOAT4", "FLOAT8", "DOUBLE", "REAL", "MONEY", "NUMERIC", "DECIMAL"}, name):
		return "make the column a NUMERIC(12,2)"
	}
	return "make the column a VARCHAR(64) or a BIGINT"
}

// otherValue returns the advice for writing such a column.
func (b binder) otherValue(place int) string {
	c := b.st.table.columns[place]
	if slices.Contains(timeTypes, c.typ.name) && !b.ordersLocks(place) {
		return "store now() or NULL"
	}
	return otherType(c)
}

// otherThanNow returns the advice for now() in a column that is no time.
func otherThanNow(c column) string {
	if c.typ.kind == other { // it takes no constant either
		return "make the column a TIMESTAMP"
	}
	return "store a constant, or make the column a TIMESTAMP"
}

// otherFunction returns the advice for a function that the model lacks. Its name is in capitals.
func (db *DB) otherFunction(name string) string {
	switch call := name + " ( )"; {
	case sqltext.ComparesClock("SELECT " + call):
		return onlyStoreNow
	case strings.Contains(name, "LOCK") && db.innodb():
		return "use GET_LOCK('job', 10) and RELEASE_LOCK('job')"
	case strings.Contains(name, "LOCK"):
		return "use pg_advisory_lock(1) and pg_advisory_unlock(1)"
	case name == "IFNULL":
		return "write COALESCE"
	case name == "AVG":
		return "read sum() and count(*)"
	case name == "IF", name == "GREATEST", name == "LEAST":
		return twoSteps
	case name == "LAST_INSERT_ID", name == "LASTVAL", name == "NEXTVAL", name == "CURRVAL":
		return "make the id a plain BIGINT, and give the row a constant id, or $i in a group of clients"
	case strings.Contains(name, "UUID"): // a column of that type takes no constant
		return "make the column a BIGINT, and write a constant, or $i in a group of clients"
	case strings.HasSuffix(name, "SLEEP"):
		return `write a step such as "work 1s"`
	}
	return asConstant
}

// otherWord returns the advice for the next token, which the model does not expect.
func (p *parser) otherWord() string {
	switch {
	case sqltext.ComparesClock("SELECT " + p.peek().Text), p.sees("INTERVAL"), p.next > 0 && p.list[p.next-1].Is("INTERVAL"):
		return onlyStoreNow
	case p.sees("."):
		return "write a digit before the point, as in 0.5"
	}
	return "leave that part out, or correct it; docs/reference/sql.md lists the SQL that runs"
}
