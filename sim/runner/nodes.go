package runner

import (
	"time"
)

// A node can suffer a fault if it implements the matching interface.

// clocked is a node with a clock of its own.
type clocked interface {
	SetOffset(time.Duration)
	Jump(time.Duration) // forwards or backwards
}

// drifting is a node whose clock can run fast (seconds gained per second) or
// slow.
type drifting interface{ SetDrift(rate float64) }

// killable is a node that can be killed and started again.
type killable interface {
	Kill()
	// StartsFrom returns an error if the store or a parameter rules out starting from the
	// state.
	StartsFrom(state string) error
	// Restart starts the node empty, from its last snapshot, or from its log.
	Restart(state string) error
}

// vanishing is a node whose whole machine can be lost, so that nothing closes its
// connections.
type vanishing interface{ Vanish() }

// saver is a node that takes snapshots when told to.
type saver interface{ Save() }

// remover is a node from which a lock can be deleted behind its holder's back.
type remover interface{ Remove(lock string) }

// flusher is a node that can delete all its keys at once.
type flusher interface{ Flush() }

// sessionKeeper is a node at which clients have sessions.
type sessionKeeper interface {
	// ExpireSession ends the client's session as the server does when it has
	// heard nothing for too long. It reports whether there was one.
	ExpireSession(client string) bool
}
