// Package rowstore models the row locks of PostgreSQL and InnoDB, with transactions, snapshots and
// queues. It is an engine for package sqlstore and executes the statements of impl/rowlock and
// impl/sessionlock.
//
// PostgreSQL runs at READ COMMITTED: a statement sees the data committed before it began, locks
// the matching rows, and rechecks a row that it waited for. InnoDB runs at REPEATABLE READ: plain
// SELECTs share the snapshot of the first one, while a statement that locks or writes sees the
// newest rows and locks every row and gap that it scans.
//
// The model omits SELECT … FOR SHARE, other isolation levels, table locks and roles: the server is
// always a writable primary. A statement that waited restarts with the locks that it has, so an
// INSERT that waits for a gap of a secondary index has no row yet, unlike in InnoDB. Rows are
// locked whole, whereas InnoDB locks each index entry, so that a waiter there may already hold the
// secondary one.
//
// Session locks queue and count re-entry as on the servers, and a pooler can share their
// sessions. The model finds no deadlocks among them, savepoints do not affect them, and
// it has only PostgreSQL's 64-bit keys.
package rowstore
