package sqltest

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"net"

	"github.com/go-sql-driver/mysql"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// Dial connects to the named [Backend] without a Tap, for example from another process.
func Dial(name, dsn string) (*sql.DB, dialect.Dialect, error) {
	connector, d, err := Connector(name, dsn, new(net.Dialer).DialContext)
	if err != nil {
		return nil, d, err
	}
	return sql.OpenDB(connector), d, nil
}

// Connector returns a connector for the named [Backend] that opens its sockets with dial.
func Connector(
	name, dsn string, dial func(ctx context.Context, network, addr string) (net.Conn, error),
) (driver.Connector, dialect.Dialect, error) {
	if name == "postgres" {
		cfg, err := pgx.ParseConfig(dsn)
		if err != nil {
			return nil, dialect.Postgres(), err
		}
		cfg.DialFunc = dial
		return stdlib.GetConnector(*cfg), dialect.Postgres(), nil
	}
	cfg, err := mysql.ParseDSN(dsn)
	if err != nil {
		return nil, dialect.MySQL(), err
	}
	cfg.DialFunc, cfg.Logger = dial, &mysql.NopLogger{} // the default logs every injected fault
	connector, err := mysql.NewConnector(cfg)
	return connector, dialect.MySQL(), err
}
