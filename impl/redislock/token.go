package redislock

import (
	"context"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/lua"
)

// maxFloor leaves room to count: a token passes through Lua, whose numbers are exact
// only up to 2⁵³.
const maxFloor = 1 << 52

// RaiseToken makes every later holder of the lock named key get a token above floor,
// and returns the counter. It never lowers the counter, so it is safe to repeat and to
// call while the lock is in use. The current holder keeps its token, also when it enters again.
//
// Call it if a fenced resource refuses new holders, because Redis has lost data and its
// clock is behind. floor is the highest token that the resource has seen, plus a margin for
// holders that have not written yet. A floor ahead of the server's clock is lost with the next
// loss of data. cfg must have the TokenKey of the lock. A floor above 2⁵² is lock.ErrInvalid.
//
// key is the name in Redis, so it includes a URL's prefix. The client of lock.Open has a
// method RaiseToken that adds the prefix itself; see package drivers/redis.
func RaiseToken(ctx context.Context, rdb Client, cfg Config, key string, floor lock.Token) (lock.Token, error) {
	cfg.Fencing = true
	conn := engine.NewConn(rdb, cfg.Clock)
	e, err := engine.New(engine.Kind{}, engine.Config(cfg), conn)
	if err != nil {
		return 0, err
	}
	s, err := e.NewSpec(key, lock.Request{})
	if err == nil && floor > maxFloor {
		err = fmt.Errorf("%w: the floor %d is above %d", lock.ErrInvalid, floor, uint64(maxFloor))
	}
	var counter uint64
	if err == nil {
		err = engine.WithNote(s, func(noteKey string) (err error) {
			counter, err = conn.Run(ctx, s, lua.RaiseToken, []string{key, s.TokenKey, noteKey}, uint64(floor)).Uint64()
			return err
		})
	}
	if err != nil {
		return 0, fmt.Errorf("redislock: raise the token of %q: %w", key, err)
	}
	return lock.Token(counter), nil
}
