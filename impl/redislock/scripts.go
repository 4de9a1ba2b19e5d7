package redislock

import (
	"context"
	"fmt"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/lua"
)

// Script is a Lua script that a lock runs on the server.
type Script struct {
	// Name is the name of its file, such as "release.lua".
	Name string
	// SHA is the hexadecimal digest by which EVALSHA names it.
	SHA string
	// Source is its text. Scripts that grant with a token begin with the shared next_token.lua,
	// and those that free a lock end with wake.lua.
	Source string
}

// Scripts returns all scripts of this package, sorted by name. Use it to identify
// the digests in a log of commands, such as the output of MONITOR.
func Scripts() []Script {
	return slicex.Map(lua.All(), func(s *lua.Script) Script { return Script(*s) })
}

// Load puts all scripts into the server's cache. Without it the first use of
// each script on a server takes two requests instead of one.
func Load(ctx context.Context, rdb redis.Scripter) error {
	for _, s := range lua.All() {
		if err := rdb.ScriptLoad(ctx, s.Source).Err(); err != nil {
			return fmt.Errorf("redislock: load %s: %w", s.Name, err)
		}
	}
	return nil
}
