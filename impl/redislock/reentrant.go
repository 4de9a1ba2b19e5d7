package redislock

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/lua"
)

// Reentrant grants every key to one owner at a time, and to that owner as often
// as it asks: lock.WithOwner says who asks. Each grant is a lease to be released
// on its own; the lock is free after the last one. It implements lock.Locker,
// and its leases implement lock.Renewer.
//
// Re-entry keeps the token and never shortens the lock's TTL. A call without an owner
// gets a random one. Anyone who uses an owner's name can enter, so make names unique: one
// for each process and task, not one for each type of task.
//
// The key is a hash. The owner's field counts its holds. Each hold also has its own
// field, so that a request that is retried after a lost reply is not counted twice.
type Reentrant struct{ locker }

// NewReentrant returns a reentrant lock. It sends nothing. An invalid setting is lock.ErrInvalid.
func NewReentrant(rdb Client, cfg Config) (*Reentrant, error) {
	conn := engine.NewConn(rdb, cfg.Clock)
	kind := engine.Kind{Protocol: reentrant{conn, cfg.Fencing}, Waiting: engine.InQueue, Needs: holdsInHash, Reentrant: true}
	return newLock[Reentrant](kind, cfg, conn)
}

// reentrant implements engine.Protocol.
type reentrant struct {
	conn    engine.Conn
	fencing bool
}

// Grant adds a hold if the lock is free or the owner's.
func (p reentrant) Grant(ctx context.Context, s engine.Spec) (engine.Outcome, error) {
	return p.conn.RunGrant(ctx, s, lua.ReentrantAcquire, p.fencing, []string{s.Key}, s.Owner, s.Hold, s.Millis())
}

// Renew extends the lock if the hold is in it.
func (p reentrant) Renew(ctx context.Context, s engine.Spec) (bool, error) {
	return p.conn.Run(ctx, s, lua.ReentrantRenew, []string{s.Key}, s.Owner, s.Hold, s.Millis()).Bool()
}

// Release ends the hold, and the lock with the last one.
func (p reentrant) Release(ctx context.Context, s engine.Spec) (bool, error) {
	return p.conn.RunRelease(ctx, s, lua.ReentrantRelease, s.Key, s.Owner, s.Hold, s.Channel)
}
