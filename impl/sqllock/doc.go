// Package sqllock keeps locks in a table of SQLite, PostgreSQL, MySQL or MariaDB, through
// database/sql. [Versioned] is the optimistic alternative that needs no lock.
//
// A lock is a row with a name, an owner, a fencing token and an expiry. Acquire, renew
// and release are one autocommitted statement each, and the last two check the owner. The
// database's clock decides what has expired, inside the statement, so a client that
// pauses or has a wrong clock cannot take a lock early.
//
// The locks are as safe as the database: a failover to an asynchronous replica loses the
// latest grants, and setting its clock back lengthens every lease. Take the lock outside
// the transaction that it guards, and release it after the commit; that is why New takes
// a *sql.DB and not a *sql.Tx.
//
// To free a stuck lock use [Mutex.Free] or "lockstep locks URL KEY --free". Never delete
// its row: the holder notices that too, but fencing tokens start again, and a fence then
// prefers the old holder to its successors. All clients must write to the same server,
// also on Galera.
//
// Waiters poll with jittered exponential backoff, so the lock is not fair. Release wakes
// a waiter of the same process at once; see [Config.Notify] for other processes.
//
// The tested drivers are jackc/pgx/v5/stdlib, go-sql-driver/mysql and modernc.org/sqlite.
// For MySQL set interpolateParams=true in the data source name, or every statement costs
// three requests. A pool with autocommit off is refused.
//
// # Read in this order
//
//  1. internal/table/statements.go: the SQL of acquire, renew and release.
//  2. internal/table/protocol.go: how their results are read.
//  3. mutex.go: the API.
//  4. ../internal/sqlengine/request.go: waiting and retries.
//  5. cleanup.go: deleting rows without restarting tokens.
package sqllock
