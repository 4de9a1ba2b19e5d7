// Package lock runs work under a distributed lock, with one interface for every backend.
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
// Any other [Locker] works the same way. [Open] returns one for a URL; see package drivers.
//
// [Do] waits for the lock, runs the work and releases the lock.
// [DoTx] adds a transaction, and [Guard] derives the key from an argument. [Within] limits
// the wait, [Multi] takes several locks, and [Observe] reports events.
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
// Embed a [Grant], which keeps the local deadline, and renew it with a [Watchdog]. Read the
// options with [NewRequest]. Use package clock for time and goroutines, so that the simulator
// can run the code. Package locktest checks the contract, and [Register] adds a URL scheme.
package lock
