// Package dialect supports the production locks on SQL: it covers how SQLite, PostgreSQL and MySQL
// (with MariaDB) differ in placeholders, the database's clock, and the meaning of errors.
package dialect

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
