package redislock_test

import (
	"testing"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// drawToken takes a lock of the given kind through a new client, with the default checks.
func drawToken(t *testing.T, kind string, server *realserver.RedisServer) lock.Token {
	t.Helper()
	cfg := unhurried
	cfg.Fencing = true
	l, _ := lockKinds[kind](clientOf(t, server), cfg)
	lease := granted(t, l)
	defer release(t, lease)
	return token(t, lease)
}

func TestTokens_growAfterALossOfData(t *testing.T) {
	t.Parallel()
	// Each fault gets a server that has given out tokens, and returns the one that serves afterwards.
	for name, fault := range map[string]func(*testing.T, *realserver.RedisServer, func()) *realserver.RedisServer{
		"restart": func(t *testing.T, server *realserver.RedisServer, use func()) *realserver.RedisServer {
			use()
			server.Restart(t)
			return server
		},
		"power failure after a snapshot": func(t *testing.T, server *realserver.RedisServer, use func()) *realserver.RedisServer {
			use()
			server.Do(t, "SAVE")
			use()
			server.Restart(t)
			return server
		},
		"failover to a replica that lags": func(t *testing.T, server *realserver.RedisServer, use func()) *realserver.RedisServer {
			use()
			replica := server.Replica(t)
			replica.Do(t, "REPLICAOF", "NO", "ONE")
			use()
			server.Kill()
			return replica
		},
	} {
		for _, kind := range []string{"mutex", "reentrant", "fair", "writer"} {
			t.Run(name+"/"+kind, func(t *testing.T) {
				server := realserver.Redis(t)
				var last lock.Token
				successor := fault(t, server, func() {
					for range 3 {
						last = drawToken(t, kind, server)
					}
				})
				if next := drawToken(t, kind, successor); next <= last {
					t.Errorf("token %d after %d", next, last)
				}
			})
		}
	}
}

func TestTokens_growFromTheCounterOfAnOlderProcess(t *testing.T) {
	onEachStore(t, func(t *testing.T, s *store) {
		m, _ := s.mutex(redislock.Config{TTL: long, Fencing: true})
		lease := granted(t, m)
		release(t, lease)
		older := lock.Token(s.admin.Incr(t.Context(), "{"+key+"}:token").Val())
		if first, next := token(t, lease), token(t, granted(t, m)); first >= older || older >= next {
			t.Errorf("tokens %d, %d and %d", first, older, next)
		}
	})
}
