// Package sqllock is for production use: it keeps locks in a table of PostgreSQL, MySQL, MariaDB or SQLite.
//
//	db, err := sql.Open("sqlite", dsn)
//	if err != nil {
//		log.Fatal(err)
//	}
//	defer db.Close()
//	locker, err := sqllock.New(db, sqllock.Config{Dialect: dialect.SQLite()})
//	if err != nil {
//		log.Fatal(err)
//	}
//	defer locker.Close()
//	if err := locker.CreateSchema(ctx); err != nil {
//		log.Fatal(err)
//	}
//	err = lock.Do(ctx, locker, "order:42", func(ctx context.Context) error {
//		fmt.Println("shipping order 42") // your work; ctx ends if the lock is lost
//		return nil
//	})
//	fmt.Println("error:", err)
//
// The code also imports:
//
//	github.com/lockstep-sim/lockstep/impl/lock
//	github.com/lockstep-sim/lockstep/impl/sqllock/dialect
//
// Import your database's driver too, and use its name, dialect and form of dsn:
//
//   - github.com/jackc/pgx/v5/stdlib: "pgx", dialect.Postgres(), "postgres://user:password@host/shop"
//   - github.com/go-sql-driver/mysql: "mysql", dialect.MySQL(), "user:password@tcp(host)/shop"
//   - modernc.org/sqlite: "sqlite", dialect.SQLite(), "locks.db"
//
// [Versioned] is the optimistic alternative, which needs no lock.
//
// # Guarantees
//
// A lock has one holder at a time, and only that holder can renew or release it. The lease is
// renewed in the background, and a dead holder blocks the others for one TTL, by default 30 s.
// The database's clock decides what has expired, so a client with a wrong clock cannot take a
// lock early. Every grant has a larger fencing token than the one before.
//
// # Limits
//
// A holder that is paused for longer than its lease keeps working until it checks its context.
// If a late write would do harm, let the resource refuse old tokens; see package fencing.
//
// A failover to an asynchronous replica loses the latest grants. A jump of the database's clock
// ends leases early or late.
//
// The mutex refuses a replica, a cluster with several primaries, and a server that can lose a commit
// in a crash; see [Config.Accept]. Its own commits wait for the disk and for synchronous standbys,
// even with synchronous_commit=off or local.
//
// Take the lock outside the transaction that it guards, and release it after the commit, as
// lock.DoTx does. A pool with autocommit off is refused.
//
// Waiters poll with jittered exponential backoff, so the lock is not fair. Release wakes
// a waiter of the same process at once; see [Config.Notify] for other processes.
//
// To free a stuck lock, use [Mutex.Free] or "lockstep locks URL KEY --free". Never delete its row:
// the tokens would start again, and a fenced resource would prefer the old holder to its successors.
//
// # How it works
//
// A lock is a row with a name, an owner, a token and an expiry. Acquire, renew and release are one
// autocommitted statement each. On MySQL, a second statement reads the token of a grant. There, add
// interpolateParams=true to the dsn, or every statement costs three requests.
//
// # Read in this order
//
//  1. internal/table/statements.go: the SQL of acquire, renew and release.
//  2. internal/table/protocol.go: how their results are read.
//  3. mutex.go: the API.
//  4. ../internal/sqlengine/request.go: waiting and retries.
//  5. cleanup.go: deleting rows without restarting tokens.
package sqllock
