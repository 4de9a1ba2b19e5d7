package handle

import (
	"database/sql"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// ShareDatabase makes a client of [New] support [Handle.Database].
func ShareDatabase(c lock.Client, db *sql.DB, schema string) lock.Client {
	h := of(c)
	h.db, h.schema = db, schema
	return c
}

// Database returns the client's pool, or nil if it shares none, and the schema that the URL names, or "".
// It serves the demo of the row lock, which has no scheme of its own. Close closes the pool.
func (h *Handle) Database() (db *sql.DB, schema string) { return h.db, h.schema }
