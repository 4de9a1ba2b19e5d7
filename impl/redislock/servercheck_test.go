package redislock_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// unhurried lets no request and no lease run out on a busy machine.
var unhurried = redislock.Config{TTL: time.Hour, RequestTimeout: patience, Poll: time.Hour}

// must returns the result of a constructor whose settings are valid.
func must[L any](l L, err error) L {
	if err != nil {
		panic(err)
	}
	return l
}

func clientOf(t *testing.T, server *realserver.RedisServer) *redis.Client {
	rdb := redis.NewClient(&redis.Options{Addr: server.Addr(), ReadTimeout: patience})
	t.Cleanup(func() { _ = rdb.Close() })
	return rdb
}

// warningList is an observer that keeps all warnings of one goroutine.
type warningList []string

func (w *warningList) Observe(_ context.Context, e lock.Event) {
	if e.Kind == lock.EventWarning {
		*w = append(*w, e.Err.Error())
	}
}

// checkWarnings takes a lock twice, and expects one warning for each of want.
func checkWarnings(t *testing.T, l lock.Locker, want ...string) {
	t.Helper()
	var got warningList
	for range 2 {
		release(t, granted(t, l, lock.WithObserver(&got)))
	}
	if len(got) != len(want) {
		t.Fatalf("warnings %q, want %q", got, want)
	}
	for _, w := range want {
		if !strings.Contains(strings.Join(got, "\n"), w) {
			t.Errorf("warnings %q, want one with %q", got, w)
		}
	}
}

// configure changes settings, given as names and values, until the test ends.
func configure(t *testing.T, server *realserver.RedisServer, settings ...string) {
	rdb := clientOf(t, server)
	for i := 0; i < len(settings); i += 2 {
		name := settings[i]
		before := rdb.ConfigGet(t.Context(), name).Val()[name]
		server.Do(t, "CONFIG", "SET", name, settings[i+1])
		t.Cleanup(func() { rdb.ConfigSet(context.Background(), name, before) })
	}
}

var evicting = []string{"maxmemory", "1gb", "maxmemory-policy", "volatile-lru"}

func TestServerCheck(t *testing.T) {
	onRealServer(t, func(t *testing.T, s *store, server *realserver.RedisServer) {
		fenced := unhurried
		fenced.Fencing = true
		other := realserver.Redis(t)
		t.Run("defaults", func(t *testing.T) { checkWarnings(t, must(redislock.New(s.admin, unhurried))) })
		t.Run("eviction", func(t *testing.T) {
			configure(t, server, evicting...)
			checkWarnings(t, must(redislock.New(s.admin, unhurried)), "volatile-lru")
			checkWarnings(t, must(redislock.NewReadWrite(s.admin, unhurried)).Reader(), "volatile-lru")
			checkWarnings(t, s.as(t, "+@all -info ~* &*").newLocker("mutex"))

			pinged := must(redislock.NewFair(s.admin, unhurried))
			if err := pinged.Ping(t.Context()); err != nil {
				t.Fatal(err)
			}
			checkWarnings(t, pinged, "volatile-lru")
		})
		t.Run("policy without a limit", func(t *testing.T) {
			configure(t, server, "maxmemory-policy", "allkeys-lru")
			checkWarnings(t, must(redislock.New(s.admin, unhurried)))
		})
		t.Run("tokens", func(t *testing.T) {
			checkWarnings(t, must(redislock.New(s.admin, fenced)), "tokens go back")
			configure(t, server, "appendonly", "yes")
			checkWarnings(t, must(redislock.New(s.admin, fenced)))
		})
		t.Run("ring", func(t *testing.T) {
			configure(t, other, evicting...)
			ring := redis.NewRing(&redis.RingOptions{Addrs: map[string]string{"a": server.Addr(), "b": other.Addr()}})
			defer ring.Close()
			checkWarnings(t, must(redislock.New(ring, unhurried)), "a Ring", "volatile-lru")
		})

		replica := server.Replica(t)
		t.Run("tokens with a replica", func(t *testing.T) { checkWarnings(t, must(redislock.New(s.admin, fenced))) })
		t.Run("read-only replica", func(t *testing.T) {
			err := must(redislock.New(clientOf(t, replica), unhurried)).Ping(t.Context())
			if err == nil || errors.Is(err, lock.ErrUnsafeServer) {
				t.Errorf("Ping = %v, want a refusal other than ErrUnsafeServer", err)
			}
		})
		replica.Do(t, "CONFIG", "SET", "replica-read-only", "no")
		t.Run("writable replica", func(t *testing.T) {
			m := must(redislock.New(clientOf(t, replica), unhurried))
			defer m.Close()
			_, err := m.Acquire(t.Context(), key)
			for _, err := range []error{err, m.Ping(t.Context())} {
				if !errors.Is(err, lock.ErrUnsafeServer) || !strings.Contains(err.Error(), "is a replica") {
					t.Errorf("error %v, want ErrUnsafeServer", err)
				}
			}
		})
		t.Run("replica that does not tell", func(t *testing.T) {
			replica.Do(t, "ACL", "SETUSER", "default", "-info")
			defer replica.Do(t, "ACL", "SETUSER", "default", "+info")
			checkWarnings(t, must(redislock.New(clientOf(t, replica), unhurried)), "if it accepts writes")
		})
		t.Run("redlock", func(t *testing.T) {
			redlock := func(servers ...*realserver.RedisServer) *redislock.Redlock {
				var clients []redislock.Client
				for _, server := range servers {
					clients = append(clients, clientOf(t, server))
				}
				return must(redislock.NewRedlock(clients, unhurried))
			}
			checkWarnings(t, redlock(server, other))
			checkWarnings(t, redlock(server, other, other), "the same server")
			configure(t, server, evicting...)
			configure(t, other, evicting...)
			checkWarnings(t, redlock(server, other, replica), "volatile-lru", "server 3: the server is a replica")
			if _, err := redlock(replica).TryAcquire(t.Context(), key); !errors.Is(err, lock.ErrUnsafeServer) {
				t.Errorf("TryAcquire = %v, want ErrUnsafeServer", err)
			}
		})
	})
}

func TestServerCheck_userThatCannotRelease(t *testing.T) {
	onRealServer(t, func(t *testing.T, s *store, _ *realserver.RedisServer) {
		for kind, rules := range map[string]string{
			"mutex":     "-@scripting -eval -evalsha -get -del -@keyspace",
			"reentrant": "-@scripting -hdel -del",
			"writer":    "-zscore -zrem",
			"semaphore": "-zrem",
		} {
			for rule := range strings.FieldsSeq(rules) {
				s.admin.FlushAll(t.Context())
				_, err := s.as(t, "+@all -info ~lock:* ~{lock:* &* "+rule).newLocker(kind).TryAcquire(t.Context(), key)
				if !errors.Is(err, lock.ErrUnsafeServer) || !strings.Contains(err.Error(), "could not be released") {
					t.Errorf("%s with %s: TryAcquire = %v, want ErrUnsafeServer", kind, rule, err)
				}
			}
		}
	})
}
