// Package redislock has distributed locks on Redis: leases, renewed in the
// background, with fencing tokens where asked for and possible.
//
//   - [Mutex]: one owner at a time; the one to use unless another is needed
//   - [Replicated]: the same, where replicas must have the grant before it counts
//   - [Reentrant]: the owner may enter again
//   - [Fair]: owners come in the order of their arrival
//   - [ReadWrite]: any number of readers, or one writer
//   - [Semaphore]: a number of owners at a time
//   - [Redlock]: one owner at a time, by a majority of independent servers
//   - [Latch]: not a lock, but a count that many wait for
//
// Several locks at once are a matter of lock.Multi.
//
// What belongs here: locks whose state lives in one Redis (or in one primary
// with its replicas, or one slot of a cluster), and Redlock. What does not: the
// wrong ways to do it, which package antipattern keeps for teaching.
//
// # How it works
//
// The other kinds are variations of the mutex. Its lock is a key, whose value is a
// random owner and whose TTL is the lease. It is granted by one SET with NX and PX, released by a script that deletes the key
// if the owner is still in it, and prolonged by a script that does the same with
// PEXPIRE (https://redis.io/docs/latest/develop/clients/patterns/distributed-locks/).
//
// # Waiting
//
// A waiter subscribes to the lock's channel and joins a line, the sorted set
// "{key}:waiters". A release names the first waiter in its message, and only that
// one asks for the lock. In case it has died, the second checks after 100 ms, and
// all others after 180 ms unless they hear that the lock is taken. If they find it
// free, the next release wakes all, and the living form a new line. A lost message
// delays a waiter no longer than the rest of the holder's lease. A waiter that gives
// up leaves the line just after Acquire has returned.
//
// Readers and the waiters of a latch all wake, since all of them may go on. [Fair]
// has a queue of its own. If the server refuses the line's key, a release wakes all
// waiters; if it refuses the channel, they poll every second. Both are reported as
// lock.EventWarning.
//
// # The server's settings
//
// Before its first grant a locker reads INFO, on a cluster from every primary. A replica
// that accepts writes is lock.ErrUnsafeServer. These are reported once, as
// lock.EventWarning: a maxmemory-policy that evicts; Config.Fencing on a server with
// neither an append-only file nor a replica; a Ring; a [Redlock] that has one server
// twice. A user without the right to INFO gets locks all the same.
//
// # Keys
//
// A key may contain any bytes. A lock keeps further keys named "{key}:suffix", or
// "key:suffix" if key has a hash tag; the suffixes are token, waiters, readers, writers,
// queue and deadlines. Use those names for nothing else, and do not use both "x" and
// "{x}" as locks, because they share these keys. A hash or sorted set without a TTL is
// taken for somebody's data and never changed.
//
// # What it does not do
//
// Redis replicates asynchronously: a failover can lose a lock that was granted,
// and two holders can then exist. A server that is full can evict a lock, unless
// its maxmemory-policy is noeviction, the default. A process that is paused for
// longer than its lease goes on until it looks at Done. Where a stale write would
// do harm, set Config.Fencing and let the resource refuse old tokens; see package
// fencing.
//
// A newcomer can overtake the line. Only [Fair] keeps the order of arrival.
//
// # The client
//
// On a cluster all requests go to primaries. While a lock's slot moves, a request that
// needs several keys, such as a fenced grant, is repeated until the move is over or its
// time is up. A key with a closing brace and no hash tag shares its slot with no other
// key: it has no line, and [Fair], [ReadWrite] and fencing fail with lock.ErrInvalid.
//
// Every request is bounded by Config.RequestTimeout. Unless the client is a
// *redis.Client with Options.ContextTimeoutEnabled, that costs a goroutine for each
// request and up to 20 ms more. go-redis repeats no request, whatever MaxRetries says:
// if only the answer to a grant was lost, the repetition would be refused.
//
// All waiters that use one client share one connection outside its pool (on a Ring,
// one for each lock). It closes within 300 ms of the last wait. With Sentinel it is
// tested twice a second, so that it follows a failover within about a second.
package redislock
