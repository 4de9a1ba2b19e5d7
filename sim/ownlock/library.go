package ownlock

import (
	"errors"
	"io"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/sim/kernel"
)

// Library marks a lock that runs unmodified, outside the simulator, and reaches Redis or
// ZooKeeper through [Env.Wire]. The command line and package breaktest fill it in.
//
// Such a lock may refuse a step of a scenario with errors.ErrUnsupported.
type Library struct {
	// Renews means that the lock extends its lease while it is held.
	Renews bool
	// Tells means that it can tell a holder of the loss of a lease that it renews.
	Tells bool
	// TTL is the lock's own lease time or session timeout. It is 0 if the lock follows [Env.TTL], or has none.
	TTL time.Duration
	// Opaque means that no key shows who owns the lock, so only the clients' beliefs can be judged.
	Opaque bool
	// Endless means that the lock stays taken after its holder's crash, and Connected that it
	// ends with its holder's connection.
	Endless, Connected bool
	// TryOnly means that the lock makes single attempts, and lockstep does the waiting.
	TryOnly bool
	// Tokens means that the lock has been seen to give a fencing token.
	Tokens bool
	// Queue means that in ZooKeeper the lock's key is the parent of its nodes. Runs then begin
	// with that parent in place, so that the first CREATE of a client is that of its own node.
	Queue bool
	// MaxClients is the most clients in a scenario; 0 means no limit.
	MaxClients int
	// Afresh is like [Lock.New], but uses nothing that has served an earlier run.
	Afresh func(Env) (lock.Locker, error)
}

// ErrDriver marks the error of a run in which the program around a library has died, hung or
// broken its protocol. Such a run says nothing about the lock, and ends a search.
var ErrDriver = errors.New("the driver failed")

// LateLoss is the line for [Wire.Log] when a library reports the loss of a lock that it has released.
const LateLoss = "lost, after its release"

// Wire connects a library's own client to the simulated store.
type Wire struct {
	// Process is the simulated client.
	Process *kernel.Process
	// Servers and Sentinels name the store's nodes. Only Redis can have sentinels.
	Servers, Sentinels []string
	// Dial connects to a node, or for "" to the one that serves clients at the moment. The
	// connection carries the store's wire protocol, and only tasks of Process may use it.
	// Nodes that tell about others get their HOST:PORT from address.
	Dial func(node string, address func(node string) string) io.ReadWriteCloser
	// Refuses reports whether the port that Dial would connect to is closed, as that of a killed server is.
	Refuses func(node string) bool
	// Log adds a line of the library's log to the run. Only tasks of Process may call it.
	Log func(line string)
}
