package redislock_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// errorReply is an error reply of a server.
type errorReply string

func (r errorReply) Error() string { return string(r) }
func (errorReply) RedisError()     {}

// as returns a store whose clients log in as a user with the given rights.
func (s *store) as(t *testing.T, rights string) *store {
	t.Helper()
	if err := s.admin.ACLSetUser(t.Context(), "app", strings.Fields("reset on >secret "+rights)...).Err(); err != nil {
		t.Fatal(err)
	}
	return &store{t: t, admin: s.admin, clock: s.clock, options: func() *redis.Options {
		o := s.options()
		o.Username, o.Password = "app", "secret"
		return o
	}}
}

func (s *store) newLocker(kind string) lock.Locker {
	s.t.Helper()
	rdb, _ := s.client()
	return s.lockerOn(rdb, kind)
}

func TestScript_failsMidway(t *testing.T) {
	onRealServer(t, func(t *testing.T, s *store, server *realserver.RedisServer) {
		for _, kind := range []string{"reentrant", "semaphore", "writer"} {
			t.Run("grant/"+kind, func(t *testing.T) {
				server.Do(t, "FLUSHALL")
				s := s.as(t, "+@all -pexpire ~* &*")
				_, err := s.newLocker(kind).Acquire(t.Context(), key)
				if !errors.Is(err, lock.ErrNotAcquired) || errors.Is(err, lock.ErrUnknownOutcome) {
					t.Errorf("Acquire = %v, want ErrNotAcquired without a doubt", err)
				}
				s.checkNothingLeft()
			})
		}
		t.Run("release", func(t *testing.T) {
			server.Do(t, "FLUSHALL")
			lease := acquire(t, s.as(t, "+@all ~* &*").newLocker("reentrant"))
			server.Do(t, "ACL", "SETUSER", "app", "-del")
			releaseIs(t, lease, lock.ErrUnknownOutcome)
		})
		t.Run("latch", func(t *testing.T) {
			server.Do(t, "FLUSHALL")
			l, _ := locker(s.as(t, "+@all -hincrby ~* &*"), redislock.NewLatch, redislock.Config{TTL: time.Hour})
			setLatch(t, l, 2)
			if left, err := l.CountDown(t.Context(), key); !errors.Is(err, lock.ErrUnknownOutcome) {
				t.Errorf("CountDown = %d, %v; want ErrUnknownOutcome", left, err)
			}
		})
	})
}

// A proxy can report its own timeout after the server has executed the command.
func TestTryAcquire_unknownErrorReply(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, s *store) {
		m, w := s.mutex(redislock.Config{})
		w.fail(func(_ context.Context, _ string, send func() error) error {
			w.fail(nil)
			_ = send()
			return errorReply("upstream failure")
		})
		refused(t, m)
		s.checkNothingLeft()
	})
}

func TestAcquire_serverRefusesWritesForAWhile(t *testing.T) {
	onRealServer(t, func(t *testing.T, s *store, server *realserver.RedisServer) {
		set := func(name, value string) func(*testing.T) {
			return func(t *testing.T) { server.Do(t, "CONFIG", "SET", name, value) }
		}
		failSnapshot := func(t *testing.T) {
			dir := s.admin.ConfigGet(t.Context(), "dir").Val()["dir"]
			if err := os.MkdirAll(filepath.Join(dir, "dump.rdb"), 0o700); err != nil {
				t.Fatal(err)
			}
			set("save", "3600 1000000")(t)
			server.Do(t, "BGSAVE")
			server.Await(t, "rdb_last_bgsave_status:err", "INFO", "persistence")
		}
		for code, state := range map[string]struct{ begin, end func(*testing.T) }{
			"NOREPLICAS": {set("min-replicas-to-write", "1"), set("min-replicas-to-write", "0")},
			"OOM":        {set("maxmemory", "1"), set("maxmemory", "0")},
			"MISCONF":    {failSnapshot, set("save", "")},
		} {
			for _, kind := range []string{"mutex", "reentrant"} { // a command and a script
				t.Run(code+"/"+kind, func(t *testing.T) {
					state.begin(t)
					defer state.end(t)
					l := s.newLocker(kind)
					if _, err := l.TryAcquire(t.Context(), key); !redis.HasErrorPrefix(err, code) || errors.Is(err, lock.ErrUnknownOutcome) {
						t.Errorf("TryAcquire = %v, want %s without a doubt", err, code)
					}
					var warned warnings
					waiting := start(t.Context(), l, lock.WithObserver(&warned))
					eventually(t, "the refusal is reported", func() bool { return waiting.ended() || strings.Contains(warned.text(), code) })
					state.end(t)
					release(t, waiting.granted(t))
				})
			}
		}
	})
}

func TestAcquire_errorReplies(t *testing.T) {
	const before7 = "ERR Error running script (call to f_73f5): @user_script:1: @user_script: 1: "
	for text, waits := range map[string]bool{
		"LOADING Valkey is loading the dataset in memory":                                                   true,
		"BUSY Valkey is busy running a script.":                                                             true,
		"REDIRECT 127.0.0.1:6380":                                                                           true,
		"ERR max number of clients + cluster connections reached":                                           true,
		before7 + "-READONLY You can't write against a read only replica.":                                  true,
		before7 + "-OOM command not allowed when used memory > 'maxmemory'.":                                true,
		"ERR Script attempted to access a non local key in a cluster node script: 73f5, on @user_script:8.": true,
		before7 + "The user executing the script can't run this command":                                    false,
		"BUSYKEY Target key name already exists.":                                                           false,
		"MOVED 3999 127.0.0.1:6381":                                                                         false,
		"NOAUTH Authentication required.":                                                                   false,
	} {
		inVirtualTime(t, func(t *testing.T, s *store) {
			m, w := s.mutex(redislock.Config{})
			defer m.Close()
			w.fail(func(context.Context, string, func() error) error {
				w.fail(nil)
				return errorReply(text)
			})
			if _, err := m.Acquire(t.Context(), key); (err == nil) != waits {
				t.Errorf("after %q: Acquire = %v", text, err)
			}
		})
	}
}

func TestAcquire_endsOnABusyLockOrInAnOutage(t *testing.T) {
	for _, outage := range []bool{false, true} {
		inVirtualTime(t, func(t *testing.T, s *store) {
			holder, _ := s.mutex(redislock.Config{})
			defer holder.Close()
			acquire(t, holder)
			m, w := s.mutex(redislock.Config{Poll: time.Second})
			ctx, cancel := context.WithTimeout(t.Context(), 5500*time.Millisecond)
			defer cancel()
			waiting := s.joinLine(ctx, m)
			if outage {
				w.fail(func(context.Context, string, func() error) error { return errorReply("LOADING") })
			}
			if _, err := waiting.result(t); !errors.Is(err, context.DeadlineExceeded) || errors.Is(err, lock.ErrHeld) == outage {
				t.Errorf("outage %v: Acquire = %v", outage, err)
			}
		})
	}
}
