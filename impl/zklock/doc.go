// Package zklock is for production use: it provides fair distributed locks on ZooKeeper.
//
//	locker, err := zklock.Open(ctx, "zk://"+addr+"/locks")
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
// Here addr is an address such as "localhost:2181", or several with commas between them.
// The code also imports:
//
//	github.com/lockstep-sim/lockstep/impl/lock
//
// [Open] connects and returns a mutex, which its owner can re-enter. [New], [NewReadWrite] and
// [NewSemaphore] take a connection from zkconn.Dial, which several locks can share.
//
// To try it without a server, call
// zk.Listen(zk.Options{}) from impl/embedded/zk, and use its Addr().
//
// # Guarantees
//
// A mutex has one holder at a time. Waiters get it in the order in which their requests reached
// ZooKeeper, and a release wakes only one of them. A dead holder blocks the others until its
// session expires, by default after about 10 s. A short disconnection does not lose the lock.
//
// Every grant has a larger fencing token than the one before. The token is the id of the
// transaction that created the holder's node, its czxid.
//
// On the same base path and key, [Mutex] and the Lock of go-zookeeper exclude each other.
//
// # Limits
//
// A holder that is paused for longer than its lease keeps working until it checks its context.
// If a late write would do harm, let the resource refuse old tokens; see package fencing.
//
// All locks of one client share its session. When it expires, all of them are
// lost at once, and the client goes on with a new session. By default the server keeps the session
// timeout between 2 and 20 of its ticks, whatever the client asks for.
//
// A standalone server among several addresses is lock.ErrUnsafeServer; see Config.Accept. The client
// cannot tell whether its addresses belong to two different ensembles.
//
// If ZooKeeper loses its data, tokens start again. Its servers then refuse every client that has
// seen newer data, which reports "no server can be reached" until you open a new one.
//
// # The node of a key
//
// A lock never writes the node of its key, so you can lock a node that has data.
// A locker creates a missing node as a persistent one. Once a minute, and in Close, it deletes
// the nodes that it has created, unless they have children or data. That needs the right DELETE
// on the base path. An empty node stays if its creator ends without Close, or while another client
// uses the key. [Mutex.Forget] deletes such a node.
//
// Create the node yourself, before the first lock, if other code needs it to stay while it is
// empty: kazoo's recipes create their node only once.
//
// # How it works
//
// Each key has a node, whose ephemeral sequential children are the queue. The oldest child holds
// the lock, and every other watches its predecessor. This is ZooKeeper's own recipe
// (https://zookeeper.apache.org/doc/current/recipes.html#sc_recipes_Locks). A child's name contains
// a random id, by which the client finds it if the answer to its create is lost. An uncontended
// lock and unlock take three requests: create, list and delete. A zkconn.Client sends the first
// two in one round trip.
//
// A disconnected holder cannot see its session expire. So it ends its lease by itself, one session
// timeout after it sent the last answered request. It renews every third of the timeout. If a
// request goes unanswered until the next renewal, the client reconnects.
//
// On an ensemble an answer proves less: a follower answers reads alone, and a replaced leader
// still answers syncs. There a grant or a renewal needs a sync and then a write that changes
// nothing. The lease counts from a request or ping that is a quarter of the timeout older (see
// zkconn.Session.Lag), and is renewed every sixth of the timeout. A client's locks share that write,
// and a slow disk can end them. docs/reference/zookeeper.md in this module has the argument.
//
// # Read in this order
//
// The code is in internal/engine:
//
//  1. recipe.go: create, list, watch
//  2. create.go, entry.go, wait.go: those three steps; listing.go overlaps the first two
//  3. turn.go: what a mutex, a reader, a writer and a permit wait for
//  4. hold.go, confirm.go, release.go: renewal, loss and release
//  5. request.go, cleanup.go: retries, and deleting the node of a failed call
//  6. keynode.go, sweep.go: creating and deleting the node of a key
package zklock
