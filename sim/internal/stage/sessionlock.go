package stage

import (
	"database/sql"
	"database/sql/driver"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sessionlock"
	"github.com/lockstep-sim/lockstep/impl/sessionlock/antipattern"
)

// onDBSession adapts a session lock's constructor for [Kinds].
func onDBSession[L lock.Locker](build func(*sql.DB, sessionlock.Config) (L, error)) builder {
	out := on(inRows, func(b *rowBackend, c *Client) (lock.Locker, error) {
		return build(b.db(c), sessionlock.Config{Dialect: dialects[b.x.Store], Clock: c.clk, NewOwner: c.newOwner})
	})
	out.sessionLocks = true
	return out
}

func newPooledLocker(db *sql.DB, cfg sessionlock.Config) (lock.Locker, error) {
	return antipattern.NewPooledLocker(db, cfg), nil
}

// sessionKeys returns the server's key for each lock, or nil if the locks are rows.
func (b *rowBackend) sessionKeys() map[string]driver.Value {
	if !b.x.kind.sessionLocks || b.duty.locks == nil {
		return nil
	}
	keys := map[string]driver.Value{}
	for _, name := range b.x.Locks {
		if keys[name] = sessionlock.AdvisoryKey(name); b.x.Store == "mysql" {
			keys[name] = sessionlock.LockName(name)
		}
	}
	return keys
}
