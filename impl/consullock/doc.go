// Package consullock is for production use: it provides a distributed [Mutex] and [Semaphore] on Consul.
//
//	client, err := api.NewClient(&api.Config{Address: addr})
//	if err != nil {
//		log.Fatal(err)
//	}
//	locker, err := consullock.New(client, consullock.Config{})
//	if err != nil {
//		log.Fatal(err)
//	}
//	defer locker.Close()
//	err = lock.Do(ctx, locker, "order:42", func(ctx context.Context) error {
//		fmt.Println("shipping order 42") // your work; ctx ends if the lock is lost
//		return nil
//	})
//	fmt.Println("error:", err)
//
// Here addr is an agent's address, such as "localhost:8500". The code also imports:
//
//	github.com/lockstep-sim/lockstep/impl/lock
//	github.com/hashicorp/consul/api
//
// To try it without a server, call
// consul.Start(consul.Options{}) from impl/embedded/consul, and use its Addr().
//
// # Guarantees
//
// A mutex has one holder at a time, also among the goroutines of one locker. The locker renews
// its session in the background. If it dies, Consul ends the session after one to two TTLs, and
// then refuses its keys for the lock-delay. With the default [Config], that adds up to about 45 s.
//
// Every grant has a larger fencing token than the one before. The token is the key's ModifyIndex,
// because its LockIndex starts again when the key is deleted.
//
// # Limits
//
// A holder that is paused for longer than its lease keeps working until it checks its context.
// If a late write would do harm, let the resource refuse old tokens; see package fencing.
// Tokens go back if the cluster is rebuilt from an old snapshot, or if an agent with -dev restarts.
// Set Config.Fencing to refuse such an agent.
//
// An election on servers with default settings outlasts the default TTL, so holders give up, which is
// safe. A TTL of 60 s lets them keep their locks, but a dead holder then blocks for up to 181 s instead of 46 s.
//
// A session ends at once when its agent leaves, as a client agent does on SIGTERM. Only the
// lock-delay then keeps the next holder out. So a holder ends its leases one TTL or one lock-delay,
// whichever is shorter, after it sent the last successful renewal.
// A lock-delay below 1 s and a fixed lease above its lock-delay, which is at most 60 s, would let
// two holders overlap. They are lock.ErrUnsafeServer, unless Config.Accept has lock.RiskLockDelay.
//
// Consul checks the lock-delay before it commits a grant. If another library holds a key with the
// behavior "delete", a request that arrives just as that session ends can skip the delay. Use
// [BehaviorDelete] on such keys, which checks again.
//
// If somebody destroys a holder's session or deletes its key, the holder notices only at its
// next renewal. A deleted key has no lock-delay.
//
// Waiters of different lockers are served in no order. A locker watches up to 32 keys and polls
// further ones: a Mutex every 250 ms, a Semaphore every second. It has at most 96 requests under
// way, because an agent accepts 200 connections from one address. Share one locker within a process.
//
// # How it works
//
// A lock is a key that the locker's session holds. One transaction checks that the key is free and
// locks it. Another checks that the key still has the index of this grant and deletes it. Each is
// one commit in Raft. The key's value is a random owner, which shows whether an unanswered request
// was applied. Among the waiters of one locker, only the first watches the key with a blocking query.
//
// The plain PUT ?acquire and PUT ?release would not do, because a locker's grants share one
// session. Consul would grant the key to two of its goroutines, and a late release would free
// whatever the session holds by then.
//
// The session has no health checks, since a brief failure of Consul's default, serfHealth, would
// end it. It is renewed three times in each lease. Every renewal also reads the keys that the
// session has held, 64 to a request, and frees any that a restored snapshot has brought back.
// After 256 different keys, further grants get a new session.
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
