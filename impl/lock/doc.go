// Package lock is for production use: it runs work under a distributed lock, with one interface for every backend.
//
//	rdb := redis.NewClient(&redis.Options{Addr: addr, ContextTimeoutEnabled: true})
//	defer rdb.Close()
//	locker, err := redislock.New(rdb, redislock.Config{})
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
//	github.com/lockstep-sim/lockstep/impl/redislock
//	github.com/redis/go-redis/v9
//
// # Using a lock
//
// Most programs need only these names:
//
//   - [Locker] is any lock. It comes from a backend's constructor, as above, or from [Open],
//     which connects to a URL and returns a [Client]; see package drivers.
//   - [Do] waits for the lock, runs the work and releases the lock. [DoTx] adds a transaction,
//     and [Guard] derives the key from an argument.
//   - [TokenFrom] returns the fencing [Token] inside that work.
//   - [Lease] is a held lock, for code that calls Acquire or TryAcquire itself.
//
// These are for particular needs:
//
//   - [WithTTL], [WithFixedLease], [WithOwner] and [WithObserver] are options of one call.
//   - [Within] limits the wait, and [Multi] takes several locks.
//   - [WithLease] ties a context to a lease. [LeaseFrom] and [LeaseFor] return a context's lease.
//   - [Observe] reports each [Event] to an [Observer]. [Redact] makes a URL safe to log.
//   - [Inspector] shows or frees a lock, and [Renewer] renews a lease on demand.
//   - [HandOver] and [Releaser] let another process release a lock.
//
// # Guarantees
//
// Acquire returns a [Lease]: the lock, granted to one random owner. The backend frees the
// lock of a dead holder when its TTL, session or connection ends. A live holder renews in the
// background. It also keeps a local deadline, so its lease ends in time even if the backend
// is unreachable. An ended lease is never revived.
//
// # Limits
//
// A lease reduces conflicts; it does not make a write safe. A holder that is paused for
// longer than its lease keeps working until it checks. Where a stale write would do harm,
// pass [Lease.Token] to the resource and let it reject old tokens; see package fencing.
//
// # Errors
//
// Test them with errors.Is. These need a decision:
//
//   - [ErrHeld]: the lock is busy. [ErrNotAcquired] alone can also be an outage.
//   - [ErrNotHeld] from a release: the lease had ended, so the work may have overlapped
//     with another holder's.
//   - [ErrUnknownOutcome]: a request got no reply, so the lock may stay taken until it expires.
//
// # Implementing a lock
//
// Only a new backend needs these names:
//
//   - [Grant], made from a [GrantInfo], keeps the local deadline. Embed it in your lease.
//   - [Watchdog] renews a grant, as configured by a [Renewal].
//   - [NewRequest] reads a call's options into a [Request], and [Owners] makes owner ids.
//   - [Register] adds a URL scheme, whose [Opener] reads an [Address] and its [Params].
//
// Use package clock for time and goroutines, so that the simulator can run the code.
// Package locktest checks the contract.
package lock
