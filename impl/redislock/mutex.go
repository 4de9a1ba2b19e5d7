package redislock

import (
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/mutex"
)

// Mutex grants every key to one owner at a time. It implements lock.Locker, and
// its leases implement lock.Renewer.
//
// It is not reentrant: a holder that asks again waits for itself, and
// lock.WithOwner is lock.ErrInvalid.
type Mutex struct{ locker }

// New makes a mutex. It sends nothing. A setting that cannot work is
// lock.ErrInvalid.
func New(rdb Client, cfg Config) (*Mutex, error) {
	l, err := newLocker(rdb, mutex.Protocol{Conn: engine.NewConn(rdb, cfg.Clock), Fencing: cfg.Fencing}, cfg)
	if err != nil {
		return nil, err
	}
	return &Mutex{l}, nil
}
