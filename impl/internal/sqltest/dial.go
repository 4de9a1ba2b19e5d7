package sqltest

import (
	"database/sql"
	"fmt"

	"github.com/go-sql-driver/mysql"

	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// Dial connects to the named [Backend] without a Tap, for example from another process.
func Dial(name, dsn string) (*sql.DB, dialect.Dialect, error) {
	switch name {
	case "postgres":
		db, err := sql.Open("pgx", dsn)
		return db, dialect.Postgres(), err
	case "mariadb", "mysql":
		cfg, err := mysql.ParseDSN(dsn)
		if err != nil {
			return nil, dialect.Dialect{}, err
		}
		cfg.Logger = &mysql.NopLogger{} // the default logs every injected fault
		connector, err := mysql.NewConnector(cfg)
		return sql.OpenDB(connector), dialect.MySQL(), err
	}
	return nil, dialect.Dialect{}, fmt.Errorf("no database server is called %q", name)
}
