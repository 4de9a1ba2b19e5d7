// Package consullock implements a [Mutex] and a [Semaphore] with Consul's sessions and
// keys, on the official client github.com/hashicorp/consul/api.
//
// # How it works
//
// A Locker has one session, created with the first grant and renewed by a
// watchdog until Close. A lock is a key that the session
// holds. It is taken in one transaction: "the key does not exist" (or "is still
// the free key that I saw"), and "lock it". It is freed in another one: "the key
// still has the index of my grant", and "delete it". So an uncontended lock and
// unlock is 1 + 1 requests.
//
// The plain way, PUT ?acquire=session and PUT ?release=session, is not used,
// because a Locker's grants share one session. Consul grants a key again to
// the session that holds it: two goroutines would both get the lock. And a
// release that arrives late, or is retried because its answer was lost, would
// free whatever the session holds by then. The conditions of the transactions
// name the grant instead. Each grant writes a random owner as the value, which
// shows whether an unanswered request was applied.
//
// The waiters of one Locker queue for each key, and only the first watches it with
// a blocking query. There is no order between Lockers. A Locker watches up to 32
// keys and polls further ones: a Mutex every 250 ms, 64 keys to a request, a
// Semaphore every second. It has at most 96 requests under way, because an agent
// accepts 200 connections from one address. Share one Locker within a process.
//
// # When a holder dies
//
// The server ends the session about two TTLs, and at least one, after its last renewal,
// and then refuses its keys for the lock-delay. A holder that is only paused comes back
// to a lease that has ended. If the pause was shorter than TTL and lock-delay together,
// nobody else has had the lock. For longer pauses there is the token.
//
// # When a session ends early
//
// A session belongs to the agent that created it, and ends at once when that agent
// leaves, as a client agent does on SIGTERM. So the holder counts its leases as lost
// one TTL or one lock-delay, whichever is shorter, after it sent the last successful
// renewal. It renews three times in that span. See [Config] for the default lock-delay.
//
// With a lock-delay below 1 s, or a fixed lease above its lock-delay, two holders can
// overlap. The first such grant with an observer gets a lock.EventWarning.
//
// Sessions have no health checks: with Consul's default, serfHealth, a flap of the gossip would end them.
//
// Every renewal also reads the keys that the session has held. A holder therefore
// notices by the next renewal that its session was destroyed or its key
// deleted; only the former starts a lock-delay. A released key that a restored
// snapshot has brought back is freed. After 256 different keys, further grants get
// a new session.
//
// # The token
//
// The token is the ModifyIndex of the key at the grant, which is its position in
// the Raft log and only grows. LockIndex is not enough:
// it counts the acquisitions in one life of the key, and starts again when the
// key is deleted (as a session with BehaviorDelete does) or written plainly. The
// log goes back only when the cluster is built anew from an old snapshot, and
// then tokens do too.
//
// # What it costs
//
// Besides the requests for the grants: every third of the TTL (or of a shorter lock-delay) one renewal and one
// read for each 64 keys, and one request in Config.Wait for each key with waiters.
// Writes go through Raft, so a lock costs two commits by a majority.
//
// # Read in this order
//
// The code is in internal/engine:
//
//  1. adapter.go: the transactions that lock and unlock
//  2. acquire.go, wait.go: try a key, wait until it is free, retry
//  3. target.go: the keys of a mutex and of a semaphore
//  4. lock.go, hold.go: unanswered requests, and the release
//  5. session.go, renewal.go, lockdelay.go: the shared session, its watchdog and its deadline
//  6. confirm.go: the second check of the lock-delay, for [BehaviorDelete]
package consullock
