package redislock

import "github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"

// Mutex grants every key to one owner at a time. It implements lock.Locker, and
// its leases implement lock.Renewer.
//
// It is not reentrant: a holder that asks again waits for itself, and
// lock.WithOwner is lock.ErrInvalid.
type Mutex struct{ locker }

// New returns a mutex. It sends nothing. An invalid setting is lock.ErrInvalid.
func New(rdb Client, cfg Config) (*Mutex, error) {
	conn := engine.NewConn(rdb, cfg.Clock)
	kind := engine.Kind{Protocol: engine.Mutex{Conn: conn, Fencing: cfg.Fencing}, Waiting: engine.InQueue, Needs: ownerInString}
	return newLock[Mutex](kind, cfg, conn)
}
