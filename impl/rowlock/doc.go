// Package rowlock uses a database's row locks, which last as long as a transaction.
//
// [DB.InTx] runs a short transaction whose SELECTs may lock their rows: with a bounded
// wait, with NOWAIT, or with SKIP LOCKED. [Stock] and [Queue] are examples. [Mutex] keeps
// a transaction open while the lock is held, and [InLease] writes in that transaction.
// [Record] is a reentrant lease, stored in a row, that outlives the transaction.
//
// The database frees a holder's rows when its connection ends. If the process dies, that
// happens at once, or at the end of a running statement. If its host is lost or cut off,
// it takes a timeout of TCP or of the server. Set the server's keep-alive
// (tcp_keepalives_idle on PostgreSQL) and its limit for idle transactions
// (idle_in_transaction_session_timeout, idle_transaction_timeout on MariaDB) accordingly.
//
// All clients must use one writing node: Galera and multi-primary Group Replication do
// not share row locks, so each node would grant the lock. MySQL tables must use InnoDB.
//
// Select the rows through an index. Without one InnoDB locks every row that it scans;
// PostgreSQL locks only those that match.
//
// SQLite has no row locks, so transactions use BEGIN IMMEDIATE, which locks the whole
// database. [Within] and [NoWait] apply to that lock, there is never a locked row to
// skip, and [Mutex] is not supported.
//
// # Read in this order
//
//  1. stock.go: SELECT … FOR UPDATE in use.
//  2. wait.go, intx.go and tx.go: the wait, and the transaction around it.
//  3. mutex.go and mutexrow.go, then ../internal/pinned/attempt.go: the open transaction
//     as a lock.
//  4. record.go and recordprotocol.go: the reentrant lease.
package rowlock
