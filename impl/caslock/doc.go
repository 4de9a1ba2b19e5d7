// Package caslock is example code for a lesson: a distributed lock built from compare-and-swap
// alone, for a store without expiry or sessions.
//
//	client, err := etcdlock.NewClient(clientv3.Config{Endpoints: []string{addr}})
//	if err != nil {
//		log.Fatal(err)
//	}
//	defer client.Close()
//	locker := caslock.Locker{Store: caslock.Etcd{KV: etcdlock.NewStore(client)}}
//	err = lock.Do(ctx, locker, "order:42", func(ctx context.Context) error {
//		fmt.Println("shipping order 42") // your work; ctx ends if the lock is lost
//		return nil
//	})
//	fmt.Println("error:", err)
//
// Here addr is the address of an etcd, such as "localhost:2379". For any other store, implement
// the two methods of [Store]. The code also imports:
//
//	github.com/lockstep-sim/lockstep/impl/etcdlock
//	github.com/lockstep-sim/lockstep/impl/lock
//	go.etcd.io/etcd/client/v3
//
// # Guarantees
//
// A lock has one holder at a time. One record names the holder and its TTL, and the holder keeps
// rewriting it. A waiter takes the record over once it has seen the same version for that TTL, so
// the clients' clocks need not agree. The record's version at the grant is the fencing token.
//
// # Limits
//
// A holder that is paused for longer than its lease keeps working until it checks its context.
// If a late write would do harm, let the resource refuse old tokens; see package fencing.
//
// The package is written to be read, and keeps things simple:
//
//   - All clocks must run at the same rate.
//   - Waiters poll, in no order, and a lost reply can leave the record held for one TTL.
//   - Only Acquire takes over from a dead holder; TryAcquire never does.
//   - Records are never deleted.
//   - With Locker.Owners set, other data in the key counts as a holder's id, and is overwritten.
//
// # Read in this order
//
//  1. store.go: what the lock needs from a store.
//  2. lock.go: the lock. "lockstep etcd/10" opens its lesson.
package caslock
