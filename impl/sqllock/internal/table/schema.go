package table

import "github.com/lockstep-sim/lockstep/impl/sqllock/dialect"

// Keys are compared byte by byte. MySQL needs a binary type for that: a text column would
// treat "a", "A" and "a " as one key.
var schema = map[dialect.Kind][]string{
	dialect.KindSQLite:   {createLocks("TEXT", "INTEGER") + " WITHOUT ROWID", createFloor("INTEGER")},
	dialect.KindPostgres: {createLocks("TEXT", "BIGINT"), createFloor("BIGINT")},
	dialect.KindMySQL:    {createLocks("VARBINARY(255)", "BIGINT") + " ENGINE = InnoDB", createFloor("BIGINT") + " ENGINE = InnoDB"},
}

// Schema returns the statements that create the named table and its floor.
func Schema(d dialect.Dialect, name string) (creates []string) {
	for _, statement := range schema[d.Kind()] {
		creates = append(creates, rewrite(d, name, statement))
	}
	return creates
}

func createLocks(text, number string) string {
	return `
CREATE TABLE IF NOT EXISTS {table} (
name ` + text + ` NOT NULL PRIMARY KEY,
owner ` + text + ` NOT NULL,
token ` + number + ` NOT NULL,
expires_ms ` + number + ` NOT NULL
)`
}

func createFloor(number string) string {
	return `
CREATE TABLE IF NOT EXISTS {floor} (
id INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
token ` + number + ` NOT NULL,
raised_ms ` + number + ` NOT NULL
)`
}
