package sqlurl

import (
	"context"
	"database/sql"
	"database/sql/driver"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Pool returns a pool of connections to the server at a. It sends nothing.
func Pool(c driver.Connector, a lock.Address) *sql.DB {
	return sql.OpenDB(redacting{c, a})
}

// redacting hides the user, whom servers and drivers name when a login fails.
type redacting struct {
	driver.Connector
	address lock.Address
}

// Connect implements driver.Connector.
func (r redacting) Connect(ctx context.Context) (driver.Conn, error) {
	conn, err := r.Connector.Connect(ctx)
	return conn, r.address.Redact(err)
}
