package redislock_test

import (
	"context"
	"errors"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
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

// checkRefused expects that a lock from open is refused with an error that names setting and risk,
// and that it works without a warning once that risk is accepted.
func checkRefused[L lock.Client](t *testing.T, risk lock.Risk, setting string, open func(redislock.Config) (L, error)) {
	t.Helper()
	cfg := unhurried
	cfg.Accept = ^risk
	refusing := must(open(cfg))
	_, err := refusing.TryAcquire(t.Context(), key)
	if !errors.Is(err, lock.ErrUnsafeServer) || !regexp.MustCompile(setting+".*accept="+risk.String()).MatchString(err.Error()) {
		t.Errorf("TryAcquire = %v, want ErrUnsafeServer with %q and the risk %v", err, setting, risk)
	}
	if err := refusing.Close(); err != nil {
		t.Fatal(err)
	}
	cfg.Accept = risk
	checkWarnings(t, must(open(cfg)))
}

func mutexOn(rdb redislock.Client) func(redislock.Config) (*redislock.Mutex, error) {
	return func(cfg redislock.Config) (*redislock.Mutex, error) { return redislock.New(rdb, cfg) }
}

// multiDBClient has the methods of a type that embeds *redis.MultiDBClient, without the time to compile them all.
type multiDBClient interface {
	redislock.Client
	redis.MultiDBCtrl
}

func multiDB(t *testing.T, servers ...*realserver.RedisServer) *redis.MultiDBClient {
	var options redis.MultiDBOptions
	for _, s := range servers {
		options.Clients = append(options.Clients, redis.MultiDBClientConfig{
			Options: &redis.Options{Addr: s.Addr(), ReadTimeout: patience}, SkipInitialHealthCheck: true,
		})
	}
	rdb := must(redis.NewMultiDBClient(t.Context(), &options))
	t.Cleanup(func() { _ = rdb.Close() })
	return rdb
}

// An asynchronous AutoPipeliner returns from Process before the reply, which must not lift the request's limit.
func TestTryAcquire_asyncAutoPipelinerOnSilentServer(t *testing.T) {
	t.Parallel()
	server := realserver.Redis(t)
	rdb := redis.NewClient(&redis.Options{Addr: server.Addr(), ReadTimeout: patience})
	defer rdb.Close()
	cfg := redislock.Config{RequestTimeout: time.Second, Accept: lock.RiskSeveralServers}
	m := must(redislock.New(must(rdb.AsyncAutoPipeline()), cfg))
	defer m.Close()
	release(t, startOn(t.Context(), m, key).granted(t))
	defer server.Freeze(t)()
	if _, err := m.TryAcquire(t.Context(), key); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("TryAcquire = %v, want the end of its own time, not of the client's ReadTimeout", err)
	}
}

// noPolicy is a client whose server leaves maxmemory_policy out of INFO, as a hosted one may.
type noPolicy struct{ redislock.Client }

func (c noPolicy) Process(ctx context.Context, cmd redis.Cmder) error {
	err := c.Client.Process(ctx, cmd)
	if err == nil && cmd.Name() == "info" {
		info := cmd.(interface {
			Val() any
			SetVal(any)
		})
		info.SetVal(regexp.MustCompile(`maxmemory_policy:.*\n`).ReplaceAllString(info.Val().(string), ""))
	}
	return err
}

func TestServerCheck_plainMiniredis(t *testing.T) {
	rdb := redis.NewClient(&redis.Options{Addr: miniredis.RunT(t).Addr(), ReadTimeout: patience})
	defer rdb.Close()
	checkWarnings(t, must(redislock.New(rdb, unhurried)))
}

func TestServerCheck(t *testing.T) {
	onRealServer(t, func(t *testing.T, s *store, server *realserver.RedisServer) {
		other, third := realserver.Redis(t), realserver.Redis(t)
		t.Run("defaults", func(t *testing.T) { checkWarnings(t, must(redislock.New(s.admin, unhurried))) })
		t.Run("eviction", func(t *testing.T) {
			configure(t, server, evicting...)
			checkRefused(t, lock.RiskEviction, "volatile-lru.*noeviction", mutexOn(s.admin))
			if err := must(redislock.NewFair(s.admin, unhurried)).Ping(t.Context()); !errors.Is(err, lock.ErrUnsafeServer) {
				t.Errorf("Ping = %v, want ErrUnsafeServer", err)
			}
		})
		t.Run("INFO without a policy", func(t *testing.T) {
			configure(t, server, evicting...)
			checkRefused(t, lock.RiskEviction, "no maxmemory_policy", mutexOn(noPolicy{s.admin}))
		})
		t.Run("without INFO", func(t *testing.T) {
			rdb, _ := s.as(t, "+@all -@dangerous ~* &*").client()
			checkRefused(t, lock.RiskEviction, `\+info`, mutexOn(rdb))
		})
		t.Run("tokens without TIME", func(t *testing.T) {
			rdb, _ := s.as(t, "+@all -time ~* &*").client()
			checkWarnings(t, must(redislock.New(rdb, unhurried)))
			err := must(redislock.New(rdb, redislock.Config{Fencing: true, Accept: ^lock.Risk(0)})).Ping(t.Context())
			if !errors.Is(err, lock.ErrUnsafeServer) || !strings.Contains(err.Error(), "+time") {
				t.Errorf("Ping = %v, want ErrUnsafeServer that names +time", err)
			}
		})
		t.Run("policy without a limit", func(t *testing.T) {
			configure(t, server, "maxmemory-policy", "allkeys-lru")
			checkWarnings(t, must(redislock.New(s.admin, unhurried)))
		})
		t.Run("ring", func(t *testing.T) {
			ring := func(addrs map[string]string) *redis.Ring {
				ring := redis.NewRing(&redis.RingOptions{Addrs: addrs, HeartbeatFrequency: often, ReadTimeout: patience,
					HeartbeatFn: func(_ context.Context, shard *redis.Client) bool { return shard.Options().Addr != third.Addr() }})
				t.Cleanup(func() { _ = ring.Close() })
				return ring
			}
			checkWarnings(t, must(redislock.New(ring(map[string]string{"a": server.Addr()}), unhurried)))
			checkRefused(t, lock.RiskSeveralServers, "a Ring", mutexOn(ring(map[string]string{"a": server.Addr(), "b": other.Addr()})))
			halved := ring(map[string]string{"a": server.Addr(), "down": third.Addr()})
			eventually(t, "the Ring gives a shard up", func() bool { return halved.Len() == 1 })
			checkRefused(t, lock.RiskSeveralServers, "a Ring", mutexOn(halved))
		})
		t.Run("several databases", func(t *testing.T) {
			for _, servers := range [][]*realserver.RedisServer{{server}, {server, other}} {
				rdb := multiDB(t, servers...)
				checkRefused(t, lock.RiskSeveralServers, "a MultiDBClient", mutexOn(rdb))
				checkRefused(t, lock.RiskSeveralServers, "a MultiDBClient", mutexOn(struct{ multiDBClient }{rdb}))
				checkRefused(t, lock.RiskSeveralServers, "an AutoPipeliner", mutexOn(must(rdb.AutoPipeline())))
			}
		})

		replica := server.Replica(t)
		t.Run("read-only replica", func(t *testing.T) {
			err := must(redislock.New(clientOf(t, replica), unhurried)).Ping(t.Context())
			if err == nil || errors.Is(err, lock.ErrUnsafeServer) {
				t.Errorf("Ping = %v, want a refusal other than ErrUnsafeServer", err)
			}
		})
		replica.Do(t, "CONFIG", "SET", "replica-read-only", "no")
		t.Run("writable replica without INFO", func(t *testing.T) {
			replica.Do(t, "ACL", "SETUSER", "default", "-info")
			defer replica.Do(t, "ACL", "SETUSER", "default", "+info")
			_, err := must(redislock.New(clientOf(t, replica), redislock.Config{Accept: lock.RiskEviction})).TryAcquire(t.Context(), key)
			if !errors.Is(err, lock.ErrUnsafeServer) || !strings.Contains(err.Error(), "is a replica") {
				t.Errorf("TryAcquire = %v, want ErrUnsafeServer for the replica", err)
			}
		})
		t.Run("writable replica", func(t *testing.T) {
			checkRefused(t, lock.RiskReplica, "is a replica", mutexOn(clientOf(t, replica)))
			if err := must(redislock.New(clientOf(t, replica), redislock.Config{Accept: lock.RiskReplica})).Ping(t.Context()); err != nil {
				t.Errorf("Ping with the risk accepted = %v", err)
			}
			checkRefused(t, lock.RiskReplica, "is a replica", mutexOn(struct{ redislock.Client }{clientOf(t, replica)}))
		})

		redlock := func(servers ...*realserver.RedisServer) func(redislock.Config) (*redislock.Redlock, error) {
			var clients []redislock.Client
			for _, server := range servers {
				clients = append(clients, clientOf(t, server))
			}
			return func(cfg redislock.Config) (*redislock.Redlock, error) { return redislock.NewRedlock(clients, cfg) }
		}
		t.Run("redlock", func(t *testing.T) {
			checkWarnings(t, must(redlock(server, other, third)(unhurried)))
			checkRefused(t, lock.RiskDataLoss, "the same server", redlock(server, other, other))
			checkRefused(t, lock.RiskReplica, "server 3: the server is a replica", redlock(other, third, replica))
			configure(t, other, evicting...)
			checkRefused(t, lock.RiskEviction, "server 2: .*volatile-lru", redlock(server, other, third))
		})
		t.Run("redlock with a minority that cannot release", func(t *testing.T) {
			third.Do(t, "ACL", "SETUSER", "default", "-@scripting")
			checkWarnings(t, must(redlock(server, other, third)(unhurried)), "server 3 has no vote: a lock could not be released")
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
				_, err := s.as(t, "+@all ~lock:* ~{lock:* &* "+rule).newLocker(kind).TryAcquire(t.Context(), key)
				if !errors.Is(err, lock.ErrUnsafeServer) || !strings.Contains(err.Error(), "could not be released") {
					t.Errorf("%s with %s: TryAcquire = %v, want ErrUnsafeServer", kind, rule, err)
				}
			}
		}
	})
}
