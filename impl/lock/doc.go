// Package lock defines the interfaces that every lock of this module implements, and helpers
// that work with any of them.
//
// # Usage
//
// Get a [Locker] from a backend's package, such as redislock, or from a URL with [Open].
// Then let [Do] acquire the lock, run the work and release it:
//
//	err := lock.Do(ctx, locker, "order:42", func(ctx context.Context) error {
//		return ship(ctx) // ctx ends if the lock is lost
//	})
//
// [DoTx] adds a transaction, and [Guard] derives the key from an argument. [Within] limits
// the wait, [Multi] takes several locks, and [Observe] reports events.
//
// # Leases
//
// Acquire returns a [Lease]: the lock, granted to one random owner. The backend frees the
// lock of a dead holder when its TTL, session or connection ends. A live holder renews in the
// background. It also keeps a local deadline, so its lease ends in time even if the backend
// is unreachable. An ended lease is never revived.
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
