// Package zklock is a set of fair locks on ZooKeeper: a mutex, which can be
// re-entered, a read-write lock and a semaphore.
//
// # How it works
//
// Each key has a node, whose ephemeral sequential children are the queue. The oldest
// child holds the lock. Every other watches its predecessor, and lists the queue again
// when that is deleted. So grants follow the order in which the requests reached
// ZooKeeper, and a release wakes one waiter. This is ZooKeeper's own recipe
// (https://zookeeper.apache.org/doc/current/recipes.html#sc_recipes_Locks). On the
// same base path and key, [Mutex] and the Lock of go-zookeeper exclude each other.
//
// The name of a node contains a random id, by which the client finds the node if the
// answer to its create is lost. An orphan would block the lock until the session ends.
//
// An uncontended lock and unlock takes three requests, as in the recipe: create, list
// and delete. On a zkconn.Client the list follows the create without waiting for its
// answer, so they take two round trips.
//
// # The node of a key
//
// A lock never writes the node of its key, so you can lock a node that has data.
// A missing node is made as a container, as Curator does: the server deletes it after
// its last child, by default within a minute, and with whatever data it has by then.
// Before ZooKeeper 3.10 a container stays if it never had a child, as after a crash.
// Create the node yourself, before the first lock, if you keep data in it or if other
// code needs it to stay: kazoo's recipes create their node only once.
//
// Persistent nodes stay until [Mutex.Forget]. The lock makes such nodes on ZooKeeper 3.4,
// and through a zkconn.Conn without the method CreateContainer.
//
// # Sessions
//
// A node lives as long as its session. The server expires a session at the first tick
// after it has been silent for the session timeout, which is 2 to 20 ticks whatever the
// client asks for. A disconnection alone does not lose the lock, but a disconnected
// holder cannot see the expiry. So it keeps a local deadline: one session timeout after
// it sent the last answered request. It renews every third of the timeout with a sync,
// which only the leader of an ensemble can answer. (A sync needs no majority: a leader
// that has just been cut off answers until it notices.)
//
// On an ensemble the leader hears of a request up to half a tick late, or never if
// the follower dies. There the lease counts from a request or ping that is a
// quarter of the timeout older (see zkconn.Session.Lag), and is renewed every sixth
// of the timeout.
//
// If a request goes unanswered for the time between two renewals, the client connects
// again. So one silent connection costs no lease while a server can be reached.
//
// All locks of one client share its session. When it expires, all of them are
// lost at once, and the client goes on with a new session.
//
// # The token
//
// The token is the node's czxid, the id of the transaction that created it. It grows
// across the whole ensemble, so it exceeds the token of every earlier grant of the lock.
//
// # What it does not do
//
// A process that was paused for longer than its session keeps working until it checks
// Done. If a stale write would do harm, let the resource refuse old tokens; see
// package fencing.
//
// # Read in this order
//
// The code is in internal/engine:
//
//  1. recipe.go: create, list, watch
//  2. create.go, entry.go, wait.go: those three steps; listing.go overlaps the first two
//  3. turn.go: what a mutex, a reader, a writer and a permit wait for
//  4. hold.go, release.go: renewal, loss and release
//  5. request.go, cleanup.go: retries, and deleting the node of a failed call
package zklock
