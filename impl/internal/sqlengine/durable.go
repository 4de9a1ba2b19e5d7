package sqlengine

import (
	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// synchronousCommit is always true. It turns synchronous_commit on for the rest of the transaction
// if it is off or local, and leaves any other value. The setting at the commit counts; see
// "Asynchronous Commit" in PostgreSQL's manual.
const synchronousCommit = "CASE WHEN current_setting('synchronous_commit') IN ('off', 'local') " +
	"THEN set_config('synchronous_commit', 'on', true) ELSE '' END IS NOT NULL"

// Durably returns text to append to an SQL condition. It leaves the condition's value alone, but makes the
// transaction wait for the disk and for synchronous standbys once a row has matched. Otherwise a crash or a
// failover of PostgreSQL could lose acknowledged grants. It is empty for other and for simulated databases.
func Durably(d dialect.Dialect, clk clock.Clock) string {
	if d.Kind() != dialect.KindPostgres || clock.Simulated(clock.Or(clk)) {
		return ""
	}
	return " AND " + synchronousCommit
}
