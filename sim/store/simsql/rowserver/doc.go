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
// Importing it also registers embedded:row with lock.Open. That opens such a mutex on a new server, and takes no
// parameter but dial.
//
// # Limits
//
// The locks use the table lockstep_rows, which you need not create. Your own statements, as in inrow.Lock.DoTx, run
// by the rules of lockstep's built-in database (docs/reference/sql.md): one table at a time, with small tables of
// integers, decimals, texts and booleans. Arguments such as $1 are integers, strings, booleans or nil.
// Create tables outside a transaction. A statement has at most 20,000 bytes, and a lock's key 2,000.
// It may accept a table's definition, or a long value in a key, that PostgreSQL rejects. Rows have no column types.
//
// Otherwise the server answers as PostgreSQL does, or refuses with errors.ErrUnsupported. Roll back a transaction
// after a refusal. Prepared statements, savepoints, CREATE INDEX, a transaction's options other than READ COMMITTED,
// and the catalogue need a real database, and so do CreateSchema, Inspect, Free, rowlock.InLease and rowlock.Record.
//
// The locks and tables are in memory, and only the clients of one [Server] share them.
package rowserver
