package table

import "github.com/lockstep-sim/lockstep/impl/sqllock/dialect"

// Keys are compared byte by byte. MySQL needs a binary type for that: a text column would
// treat "a", "A" and "a " as one key. Its index on the expiry serves processes of earlier
// releases, whose clean-up would otherwise lock every row.
var schema = map[dialect.Kind][]string{
	dialect.KindSQLite: {`
CREATE TABLE IF NOT EXISTS {table} (
name TEXT NOT NULL PRIMARY KEY,
owner TEXT NOT NULL,
token INTEGER NOT NULL,
expires_ms INTEGER NOT NULL
) WITHOUT ROWID`, `
CREATE TABLE IF NOT EXISTS {floor} (
id INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
token INTEGER NOT NULL,
raised_ms INTEGER NOT NULL
)`},
	dialect.KindPostgres: {`
CREATE TABLE IF NOT EXISTS {table} (
name TEXT NOT NULL PRIMARY KEY,
owner TEXT NOT NULL,
token BIGINT NOT NULL,
expires_ms BIGINT NOT NULL
)`, `
CREATE TABLE IF NOT EXISTS {floor} (
id INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
token BIGINT NOT NULL,
raised_ms BIGINT NOT NULL
)`},
	dialect.KindMySQL: {`
CREATE TABLE IF NOT EXISTS {table} (
name VARBINARY(255) NOT NULL PRIMARY KEY,
owner VARBINARY(255) NOT NULL,
token BIGINT NOT NULL,
expires_ms BIGINT NOT NULL,
KEY by_expiry (expires_ms)
) ENGINE = InnoDB`, `
CREATE TABLE IF NOT EXISTS {floor} (
id INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
token BIGINT NOT NULL,
raised_ms BIGINT NOT NULL
) ENGINE = InnoDB`},
}
