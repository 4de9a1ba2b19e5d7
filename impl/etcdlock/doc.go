// Package etcdlock is for production use: it provides a fair distributed lock on etcd.
//
//	client, err := etcdlock.NewClient(clientv3.Config{Endpoints: []string{addr}})
//	if err != nil {
//		log.Fatal(err)
//	}
//	defer client.Close()
//	locker, err := etcdlock.New(client, etcdlock.Config{TTL: 10 * time.Second})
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
// Here addr is an address such as "localhost:2379". The code also imports:
//
//	github.com/lockstep-sim/lockstep/impl/lock
//	go.etcd.io/etcd/client/v3
//
// To try it without a server, call
// etcd.Start(ctx) from impl/embedded/etcd, and use its Endpoint().
//
// # Guarantees
//
// A lock has one holder at a time, also among the goroutines of one [Locker]. Waiters get it in
// the order in which their requests reached etcd, and a release wakes only one of them. A waiter
// whose lease has ended is never granted the lock. A dead holder blocks the others for one TTL
// and about half a second. Every grant has a larger fencing token than the one before.
//
// On the same name, this lock, etcd's concurrency.Mutex and "etcdctl lock" exclude each other.
//
// # Limits
//
// A holder that is paused for longer than its lease keeps working until it checks its context.
// If a late write would do harm, let the resource refuse old tokens; see package fencing.
// For data in the same etcd, [GuardedPut] and [GuardedTxn] write only while the lock is held.
//
// A TTL is a whole number of seconds. The grants of a Locker share one etcd lease, its session,
// and are all lost when that ends. If somebody deletes a holder's key or revokes its session,
// the holder notices only at its next renewal, up to a third of the TTL later.
//
// # How it works
//
// Every acquisition puts its own key under the lock's name, in one transaction that also reads
// its predecessor. The oldest key holds the lock, and every other watches its predecessor. The
// key's create revision is the token. The session is renewed in the background, so an
// uncontended lock and unlock cost one request each.
//
// # Read in this order
//
//  1. queue.go: put the key, read the predecessor, watch it
//  2. lease.go: release and renew one grant
//  3. acquire.go, ticket.go: retries, and leaving the queue after a failure
//  4. session.go, renewal.go: the shared lease and its watchdog
//  5. store.go, client.go: the requests to etcd
package etcdlock
