package antipattern

import (
	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/impl/zklock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// HerdWatch is WRONG: every waiter watches the node of the holder. A release
// wakes all of them, all of them list the queue, and one gets the lock: with N
// waiters, N wake-ups and N requests for a grant. Instead: watch the predecessor.
//
// It implements lock.Locker.
type HerdWatch struct{ mutex }

// NewHerdWatch takes the arguments of zklock.New.
func NewHerdWatch(conn zkconn.Conn, cfg zklock.Config) (*HerdWatch, error) {
	return newLock[HerdWatch](conn, cfg, func(s *engine.Spec) { s.Turn = watchTheFirst{} })
}

type watchTheFirst struct{ engine.Mutex }

// Next makes the mistake.
func (watchTheFirst) Next(q []engine.Entry, own int, _ map[string]bool) engine.Step {
	if own == 0 {
		return engine.Step{}
	}
	return engine.Step{WaitFor: q[0].Name}
}
