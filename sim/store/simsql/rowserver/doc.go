// Package rowserver is for tests and first steps: it stands in for PostgreSQL, so that rowlock.Mutex and
// inrow.Lock run without a server. It serves the simulator's model of row locks through database/sql, in real time.
//
//	db := sql.OpenDB(rowserver.New())
//	defer db.Close()
//	locker, err := rowlock.NewMutex(db, rowlock.MutexConfig{Dialect: dialect.Postgres(), Clock: rowserver.Clock()})
//	if err != nil {
//		log.Fatal(err)
//	}
//	defer locker.Close()
//
// # Limits
//
// The server knows only the statements that take, check and release a lock in the default table, which exists
// already. Anything else is errors.ErrUnsupported. So CreateSchema, Inspect, Free, rowlock.InLease, rowlock.Record
// and your own SQL need a real database.
//
// The locks are in memory, and exclude only the clients of one [Server].
package rowserver
