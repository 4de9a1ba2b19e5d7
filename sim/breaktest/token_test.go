package breaktest

import (
	"context"
	"crypto/rand"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
)

// tokenSource says how a lock comes by its tokens.
type tokenSource struct {
	lua string // follows a successful SET, and returns the token; KEYS[2] is a counter, ARGV[3] the client's time
	// after, unless nil, replaces that token.
	after func(context.Context, *plainLock) (uint64, error)
}

const increment = `return redis.call("INCR", KEYS[2])`

// library returns a lock with a watchdog that makes single attempts.
func (s tokenSource) library() Library {
	script := `if not redis.call("SET", KEYS[1], ARGV[1], "NX", "PX", ARGV[2]) then return 0 end ` + s.lua
	library, _ := changed(func(l *plainLock, a *Adapter) {
		var token uint64
		a.Token = func() uint64 { return token }
		a.Acquire = func(ctx context.Context, name string, _ time.Duration) (_ bool, err error) {
			l.key, l.id = "lock:"+name, rand.Text()
			sent, keys := time.Now(), []string{l.key, l.key + ":token"}
			token, err = l.rdb.Eval(ctx, script, keys, l.id, l.TTL.Milliseconds(), sent.UnixMilli()).Uint64()
			if token == 0 {
				return false, err
			}
			if s.after != nil {
				if token, err = s.after(ctx, l); err != nil {
					return false, err
				}
			}
			l.ValidUntil(sent.Add(l.TTL))
			ctx, l.stop = context.WithCancel(ctx)
			go l.watchdog(ctx, l.key, l.id)
			return true, nil
		}
	})
	library.TryOnly = true
	return library
}

func TestRunLibrary_rightTokens(t *testing.T) {
	s := tryLibrary(t, tokenSource{lua: increment}.library(), Options{Runs: max(400, *runs)})
	s.want(false, "no defect found")
	s.lacks("inconclusive", "could not be judged")
}

func TestRunLibrary_wrongTokens(t *testing.T) {
	sweep.Only(t)
	expiring := func(ms string) tokenSource {
		return tokenSource{lua: `local n = redis.call("INCR", KEYS[2]) redis.call("PEXPIRE", KEYS[2], ` + ms + `) return n`}
	}
	for name, source := range map[string]tokenSource{
		"constant":             {lua: "return 7"},
		"clock before the SET": {lua: "return tonumber(ARGV[3])"},
		"clock after the SET": {"return 1", func(context.Context, *plainLock) (uint64, error) {
			return uint64(time.Now().UnixMilli()), nil
		}},
		"separate INCR": {"return 1", func(ctx context.Context, l *plainLock) (uint64, error) {
			return l.rdb.Incr(ctx, l.key+":token").Uint64()
		}},
		"counter expires with the lock": expiring("ARGV[2]"),
		"counter expires in an hour":    expiring("3600000"),
	} {
		t.Run(name, func(t *testing.T) {
			tryLibrary(t, source.library(), Options{Runs: 200}).want(true, "fencing/01")
		})
	}
}
