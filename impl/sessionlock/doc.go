// Package sessionlock locks with pg_advisory_lock on PostgreSQL and with GET_LOCK on
// MySQL and MariaDB. These locks belong to a database session, so each lease keeps
// its connection out of the pool until the release.
//
// The lock needs no table and has no lease time or fencing token. The server frees
// it when the connection ends: at once if the holder's process dies, but only after
// a timeout if its host is cut off. Set idle_session_timeout (PostgreSQL 14 and
// later) or wait_timeout (MySQL) to more than CheckEvery + RequestTimeout.
//
// Session locks are not replicated. All clients must use the same server, also on
// Galera, and a failover drops every lock. A standby or a read-only server is refused at
// every attempt, and a lease ends when its server turns read-only; docs/production.md names
// the blind spots.
//
// A MySQL replica is writable by default. It is refused with
// lock.ErrUnsafeServer if the mutex sees it replicate before its first lock. On MySQL
// that needs the REPLICATION CLIENT privilege, unless the source's binary log has a
// customary name. Set read_only on replicas to be sure.
//
// # Keys
//
// Keys are hashed with SHA-256; see [AdvisoryKey] and [LockName]. Another program
// takes the lock "report" with
//
//	SELECT pg_advisory_lock(('x' || left(encode(sha256('report'), 'hex'), 16))::bit(64)::bigint)
//	SELECT GET_LOCK(SHA2('report', 256), 10)
//
// To join a program that already has its numbers or names, set [Config.RawKeys].
// PostgreSQL keeps the locks of each database apart. On MySQL all databases of a
// server share them.
//
// # Poolers
//
// A pooler in transaction mode, such as PgBouncer, lends one session to many
// clients, and all of them would hold that session's locks. On PostgreSQL the mutex
// looks for such a pooler before its first attempt, and every later statement checks
// whose session it runs in. After finding one, the mutex warns with [ErrPooler] and
// behaves as with [Config.InTransaction]. A lock taken before that may be reported
// lost and stay in the pooler's session until [Mutex.Free].
//
// On MySQL there is no warning. A holder that finds itself in another session loses
// its lease, and a session is never granted a lock that it already has.
//
// # Read in this order
//
//  1. mutex.go and key.go: the API, and the server's name for a key.
//  2. session.go: one attempt on a pinned connection.
//  3. postgres.go with postgressql.go, or mysql.go: the statements.
//  4. ../internal/pinned/attempt.go: waiting and cancelling.
//  5. pooler.go: detecting PgBouncer.
package sessionlock
