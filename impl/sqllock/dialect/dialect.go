// Package dialect supports the production locks on SQL: it covers how SQLite, PostgreSQL and MySQL
// (with MariaDB) differ in placeholders, the database's clock, and the meaning of errors.
package dialect

import "github.com/lockstep-sim/lockstep/impl/internal/sqlscan"

// Kind identifies a family of databases.
type Kind string

// The families. MariaDB speaks [KindMySQL].
const (
	KindSQLite   Kind = "sqlite"
	KindPostgres Kind = "postgres"
	KindMySQL    Kind = "mysql"
)

// Dialect describes one database's SQL. The zero value is invalid: use [SQLite],
// [Postgres] or [MySQL].
type Dialect struct {
	kind Kind
	now  string
}

// SQLite returns the dialect of SQLite 3.42 and later.
func SQLite() Dialect {
	return Dialect{KindSQLite, "CAST(ROUND(unixepoch('subsec') * 1000) AS INTEGER)"}
}

// Postgres returns the dialect of PostgreSQL 9.6 and later. Its clock is clock_timestamp,
// because now() is the start of the transaction, which may be long past after a wait for
// a row.
func Postgres() Dialect {
	// EXTRACT would compute in NUMERIC, which is slower.
	return Dialect{KindPostgres, "CAST(FLOOR(date_part('epoch', clock_timestamp()) * 1000) AS BIGINT)"}
}

// MySQL returns the dialect of MySQL 8.0 and MariaDB 10.6 and later. Its clock is UTC,
// because local time repeats an hour every autumn. The clock is constant within a
// statement, so statement-based replication produces the same rows.
func MySQL() Dialect {
	return Dialect{KindMySQL, "(TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6)) DIV 1000)"}
}

// Kind returns the family of the database.
func (d Dialect) Kind() Kind { return d.kind }

// Now returns an SQL expression for the database's current time in whole milliseconds
// since 1970 (UTC).
func (d Dialect) Now() string { return d.now }

// WithNow returns d with another clock, for tests and simulators. expr must yield whole
// milliseconds.
func (d Dialect) WithNow(expr string) Dialect {
	d.now = expr
	return d
}

// Rewrite translates a statement into the dialect: ? becomes its placeholder, {now} its
// clock, and {name} the value of names["name"]. Literals, quoted names and comments stay as
// they are. It trims surrounding space.
//
// On PostgreSQL a statement may number its arguments itself. Its ? then stay, so that it can use
// the operators of jsonb, as in "tags ? $1", unless one of them cannot be an operator.
//
// The server's settings, such as whether a backslash escapes a quote, can decide whether a marker is inside
// a literal. Rewrite then follows the default settings, in a form that any other server refuses.
func (d Dialect) Rewrite(statement string, names map[string]string) string {
	return sqlscan.Rewrite(string(d.kind), d.now, statement, names, true)
}
