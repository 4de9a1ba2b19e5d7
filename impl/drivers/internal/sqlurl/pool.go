package sqlurl

import (
	"cmp"
	"context"
	"database/sql"
	"database/sql/driver"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

const (
	// defaultPool bounds the connections of a lock table, whose requests are short.
	// Without a bound, a server that stalls gets a new connection for every request.
	defaultPool = 10
	// maxIdleTime gives connections back to the server after a busy spell.
	maxIdleTime = time.Minute
)

// Pool returns a pool of up to limit connections to the server at a; 0 means no limit.
// It sends nothing.
func Pool(c driver.Connector, a lock.Address, limit int) *sql.DB {
	db := sql.OpenDB(redacting{c, a})
	db.SetMaxOpenConns(limit)
	db.SetMaxIdleConns(cmp.Or(limit, defaultPool)) // with database/sql's two, a busy client reconnects all the time
	db.SetConnMaxIdleTime(maxIdleTime)
	return db
}

// PoolSize reads the parameter pool for a lock table.
func PoolSize(p *lock.Params) int { return p.Int("pool", defaultPool) }

// redacting hides the user name, which servers and drivers quote when a login fails.
type redacting struct {
	driver.Connector
	address lock.Address
}

// Connect implements driver.Connector.
func (r redacting) Connect(ctx context.Context) (driver.Conn, error) {
	conn, err := r.Connector.Connect(ctx)
	return conn, r.address.Redact(err)
}
