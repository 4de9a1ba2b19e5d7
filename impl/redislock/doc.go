// Package redislock is for production use: it provides distributed locks on Redis.
//
//	rdb := redis.NewClient(&redis.Options{Addr: addr, ContextTimeoutEnabled: true})
//	defer rdb.Close()
//	locker, err := redislock.New(rdb, redislock.Config{TTL: 10 * time.Second})
//	if err != nil {
//		log.Fatal(err)
//	}
//	err = lock.Do(ctx, locker, "order:42", func(ctx context.Context) error {
//		fmt.Println("shipping order 42") // your work; ctx ends if the lock is lost
//		return nil
//	})
//	fmt.Println("error:", err)
//
// Here addr is an address such as "localhost:6379". The code also imports:
//
//	github.com/lockstep-sim/lockstep/impl/lock
//	github.com/redis/go-redis/v9
//
// To try it without a server, call
// redisd.Listen() from impl/embedded/redisd, and use its Addr().
//
// # Guarantees
//
// A mutex has one holder at a time, as long as Redis keeps its data. Only that holder can renew
// or release it. The lease is renewed in the background, and a dead holder blocks the others
// for one TTL at most. A holder that cannot reach Redis ends its lease before the key expires.
//
// With Config.Fencing, every grant has a larger token than the one before: the last token plus one,
// or the server's time in microseconds if that is more. So tokens keep growing after a restart, a
// power failure or a failover, as long as the clock afterwards is not behind by more than the
// outage lasted. Otherwise use [RaiseToken]. A token has 16 digits: in a fence written in Lua, keep
// it as a string, because cjson rounds numbers to 14.
//
// # Limits
//
// Redis replicates asynchronously, so a failover can lose a lock and let a second holder in.
// A server without an append-only file loses its locks in a crash.
//
// A holder that is paused for longer than its lease keeps working until it checks its context.
// If a late write would do harm, let the resource refuse old tokens; see package fencing.
//
// A newcomer can overtake the waiters. Only [Fair] keeps the order of arrival.
//
// # Kinds of lock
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
// # Keys
//
// A key may contain any bytes. A lock keeps further keys named "{key}:suffix", or
// "key:suffix" if key has a hash tag; the suffixes are token, token:raised, waiters, readers,
// writers, queue and deadlines. Use those names for nothing else, and do not use both "x" and
// "{x}" as locks, because they share these keys.
//
// A lock leaves other data in its key alone. [Mutex] and [Fair] count any string as a holder, and
// the other kinds fail with lock.ErrInvalid on a hash or sorted set that does not look like theirs.
// Do not store data in the key of a held lock: they expire with it.
//
// # The server's settings
//
// A locker asks a server for a lock only after it has read that server's INFO. It returns
// lock.ErrUnsafeServer for each of these, unless Config.Accept has the risk:
//
//   - maxmemory with a policy that evicts keys, or a Redis that reports no policy: lock.RiskEviction
//   - a user without INFO, or a wrapper that hides a *redis.ClusterClient: lock.RiskEviction
//   - a [Redlock] that has the same server twice: lock.RiskDataLoss
//   - a replica that accepts writes: lock.RiskReplica
//   - a redis.Ring with several shards, a redis.MultiDBClient or a redis.AutoPipeliner: lock.RiskSeveralServers
//
// It also refuses a user who may not run the scripts, the commands of a release or, with
// Config.Fencing, TIME. A shard of a cluster or a server of a [Redlock] that is down at first is
// checked when it answers; a silent one delays the first call by up to Config.RequestTimeout. If
// such a server fails the check, a Redlock goes on without it and sends a lock.EventWarning.
//
// # The client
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
//
// On a cluster all requests go to primaries. Renewals and releases work while a lock's slot
// moves. A grant that needs several keys or WAIT, such as a fenced one, waits for the end
// of the move: Acquire as long as its context allows, TryAcquire for Config.RequestTimeout.
// A key with a closing brace and no hash tag shares its slot with no other
// key: it has no queue, and [Fair], [ReadWrite] and fencing fail with lock.ErrInvalid.
//
// # How it works
//
// A mutex is a key whose value is a random owner and whose TTL is the lease. One SET with
// NX and PX takes it. Scripts release and renew it, with DEL and PEXPIRE, if it still
// contains the owner (https://redis.io/docs/latest/develop/clients/patterns/distributed-locks/).
//
// A waiter subscribes to the lock's channel and joins a queue. A release wakes only the first
// waiter, but all readers and all waiters of a latch. In case the first has died, the second
// checks after 100 ms, and the others after 180 ms. A lost message delays a waiter no longer than
// the rest of the holder's lease. A waiter that gives up leaves the queue just after Acquire returns.
//
// If the server refuses the queue's key, a release wakes all waiters. If it refuses the channel,
// they poll every second. Both cases send a lock.EventWarning.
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
package redislock
