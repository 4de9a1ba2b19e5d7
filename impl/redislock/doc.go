// Package redislock has distributed locks on Redis: leases, renewed in the
// background, with fencing tokens on request.
//
//   - [Mutex]: one owner at a time; the default choice
//   - [Replicated]: the same, where replicas must have the grant before it counts
//   - [Reentrant]: the owner may enter again
//   - [Fair]: owners come in the order of their arrival
//   - [ReadWrite]: any number of readers, or one writer
//   - [Semaphore]: a number of owners at a time
//   - [Redlock]: one owner at a time, by a majority of independent servers
//   - [Latch]: not a lock, but a count that many wait for
//
// To take several locks at once, use lock.Multi. Package antipattern has wrong locks, for
// teaching.
//
// # How it works
//
// A mutex is a key whose value is a random owner and whose TTL is the lease. One SET with
// NX and PX takes it. Scripts release and renew it, with DEL and PEXPIRE, if it still
// contains the owner (https://redis.io/docs/latest/develop/clients/patterns/distributed-locks/).
// The other kinds are variations of the mutex.
//
// # Read in this order
//
// One Acquire and Release:
//
//  1. mutex.go builds the lock from an engine.Kind.
//  2. internal/engine/mutex.go sends SET and the scripts, such as internal/lua/release.lua.
//  3. internal/engine/acquire.go passes these requests to impl/internal/lifecycle, which
//     cleans up after a failure, renews and releases.
//
// Then waiting:
//
//  4. internal/engine/await.go is the retry loop, and waiter.go sleeps between the tries.
//  5. internal/lua/wait.lua joins the queue, and wake.lua picks the next waiter.
//  6. internal/engine/subscription.go handles the message of a release.
//
// # Waiting
//
// A waiter subscribes to the lock's channel and joins a queue, the sorted set
// "{key}:waiters". A release names the first waiter in its message, and only that one
// tries to take the lock. In case it has died, the second (the deputy) checks after 100 ms,
// and all others after 180 ms unless they hear that the lock is taken. If they find it
// free, the next release wakes all waiters, and the live ones queue again. A lost message
// delays a waiter no longer than the rest of the holder's lease. A waiter that gives
// up leaves the queue just after Acquire has returned.
//
// Readers and the waiters of a latch all wake, since all of them may proceed. [Fair]
// has its own queue. If the server refuses the queue's key, a release wakes all
// waiters; if it refuses the channel, they poll every second. Both are reported as
// lock.EventWarning.
//
// # The server's settings
//
// Before its first grant a locker reads INFO, on a cluster from every primary. A replica
// that accepts writes is lock.ErrUnsafeServer, and so is a user who may not run the scripts
// or the commands of a release. These are reported once, as
// lock.EventWarning: a maxmemory-policy that evicts; Config.Fencing on a server with
// neither an append-only file nor a replica; a Ring; a [Redlock] that has one server
// twice. A user without permission for INFO still gets locks.
//
// # Keys
//
// A key may contain any bytes. A lock keeps further keys named "{key}:suffix", or
// "key:suffix" if key has a hash tag; the suffixes are token, token:raised, waiters, readers,
// writers, queue and deadlines. Use those names for nothing else, and do not use both "x" and
// "{x}" as locks, because they share these keys. A hash or sorted set without a TTL is
// treated as foreign data and never changed.
//
// # Limits
//
// Redis replicates asynchronously: a failover can lose a lock that was granted,
// and two holders can then exist. A server that is full can evict a lock, unless
// its maxmemory-policy is noeviction, the default. A process that is paused for
// longer than its lease keeps working until it checks Done. Where a stale write would
// do harm, set Config.Fencing and let the resource refuse old tokens; see package
// fencing.
//
// A newcomer can overtake the queue. Only [Fair] keeps the order of arrival.
//
// # The client
//
// On a cluster all requests go to primaries. Renewals and releases work while a lock's slot
// moves. A grant that needs several keys or WAIT, such as a fenced one, waits for the end
// of the move: Acquire as long as its context allows, TryAcquire for Config.RequestTimeout.
// A key with a closing brace and no hash tag shares its slot with no other
// key: it has no queue, and [Fair], [ReadWrite] and fencing fail with lock.ErrInvalid.
//
// Every request is bounded by Config.RequestTimeout. Unless the client is a
// *redis.Client with Options.ContextTimeoutEnabled, that costs a goroutine for each
// request and up to 20 ms more. go-redis retries no request, whatever MaxRetries says:
// if only the answer to a grant was lost, the retry would be refused.
//
// Give a failover client or a cluster client ReadTimeout: time.Second and MaxRetries: -1.
// With its defaults, go-redis can spend all of a request's time on a silent sentinel or node.
//
// All waiters that use one client share one connection outside its pool (on a Ring,
// one for each lock). It closes within 300 ms of the last wait. With Sentinel it is
// tested twice a second, so that it follows a failover within about a second.
package redislock
