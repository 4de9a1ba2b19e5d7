package homegrown

import (
	"context"
	"errors"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

var (
	takeScript = redis.NewScript(`local v = redis.call("GET", KEYS[1])
if not v or v == ARGV[1] then return redis.call("SET", KEYS[1], ARGV[1], "PX", ARGV[2]) end`)
	renewScript   = ifOwner(`redis.call("PEXPIRE", KEYS[1], ARGV[2])`)
	secondsScript = ifOwner(`redis.call("EXPIRE", KEYS[1], ARGV[2])`)
	freeScript    = ifOwner(`redis.call("DEL", KEYS[1])`)
)

func ifOwner(call string) *redis.Script {
	return redis.NewScript(`if redis.call("GET", KEYS[1]) == ARGV[1] then return ` + call + ` end`)
}

// Redis returns a lock that keeps its owner in the key "mutex:NAME".
func Redis(rdb *redis.Client, cfg Config) lock.Locker {
	return &locker{cfg, func(key, owner string) claim {
		key = "mutex:" + key
		run := func(s *redis.Script) request {
			return func(ctx context.Context) (bool, error) {
				err := s.Run(ctx, rdb, []string{key}, owner, cfg.TTL.Milliseconds()).Err()
				if refused := errors.Is(err, redis.Nil); refused || s == takeScript && cfg.Mistake == ErrorMeansGranted {
					return !refused, nil
				}
				return err == nil, err
			}
		}
		c := claim{take: run(takeScript), renew: run(renewScript), free: run(freeScript)}
		switch cfg.Mistake {
		case RenewalInSeconds:
			c.renew = run(secondsScript)
		case CleanUpDeletes:
			c.withdraw = func(ctx context.Context) (bool, error) { return true, rdb.Del(ctx, key).Err() }
		}
		return c
	}}
}
