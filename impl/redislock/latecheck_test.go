package redislock_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// slowInfo is a client whose server takes a while to answer INFO.
type slowInfo struct {
	redislock.Client
	delay    time.Duration
	answered atomic.Bool
}

func (c *slowInfo) Process(ctx context.Context, cmd redis.Cmder) error {
	if cmd.Name() == "info" {
		select {
		case <-time.After(c.delay):
			defer c.answered.Store(true)
		case <-ctx.Done():
			cmd.SetErr(ctx.Err())
			return ctx.Err()
		}
	}
	return c.Client.Process(ctx, cmd)
}

func TestServerCheck_slowAnswer(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, s *store) {
		cfg := redislock.Config{RequestTimeout: 100 * time.Millisecond}
		slow := &slowInfo{Client: s.admin, delay: 2 * time.Second}
		release(t, granted(t, must(redislock.New(slow, cfg))))
		if !slow.answered.Load() {
			t.Error("the lease came before the answer to the check")
		}

		silent := must(redislock.New(&slowInfo{Client: s.admin, delay: time.Hour}, cfg))
		defer silent.Close()
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if _, err := silent.Acquire(ctx, key); !errors.Is(err, context.DeadlineExceeded) || s.owner(key) != "" {
			t.Errorf("Acquire = %v with the owner %q, want no lease", err, s.owner(key))
		}
	})
}

func TestServerCheck_distantServer(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, s *store) {
		release(t, granted(t, must(redislock.New(distant{s.admin}, redislock.Config{}))))
	})
}

// distant is a client whose every request takes 900 ms.
type distant struct{ redislock.Client }

func (c distant) Process(ctx context.Context, cmd redis.Cmder) error {
	<-time.After(900 * time.Millisecond)
	return c.Client.Process(ctx, cmd)
}

func TestRedlock_serverVotesOnlyAfterItsCheck(t *testing.T) {
	fiveInVirtualTime(t, func(t *testing.T, all nodes) {
		var clients []redislock.Client
		for i, delay := range []time.Duration{time.Second, time.Second, time.Second, 2 * time.Second, time.Hour} {
			clients = append(clients, &slowInfo{Client: all[i].admin, delay: delay})
		}
		l := must(redislock.NewRedlock(clients, redislock.Config{}))
		defer l.Close()
		began := time.Now()
		for _, want := range []int{3, 4} {
			lease := granted(t, l)
			if took := time.Since(began); want == 3 && took > 1200*time.Millisecond {
				t.Errorf("the slow servers held up the first grant for %v", took)
			}
			if got := all.owned(all[0].owner(key)); got != want {
				t.Errorf("the key is on %d servers, want the %d that were checked", got, want)
			}
			release(t, lease)
			<-time.After(2 * time.Second)
		}
	})
}

func TestRedlock_unsafeServerThatWasDownAtFirst(t *testing.T) {
	t.Parallel()
	servers := []*realserver.RedisServer{realserver.Redis(t), realserver.Redis(t), realserver.Redis(t)}
	var clients []redislock.Client
	for _, server := range servers {
		clients = append(clients, clientOf(t, server))
	}
	late := servers[2]
	late.Kill()
	l := must(redislock.NewRedlock(clients, unhurried))
	defer l.Close()
	if err := l.Ping(t.Context()); err != nil {
		t.Fatal(err)
	}
	late.Restart(t)
	configure(t, late, evicting...)

	var warned warnings
	eventually(t, "a warning", func() bool {
		lease := granted(t, l, lock.WithObserver(&warned))
		defer release(t, lease)
		if err := lease.(lock.Renewer).Renew(t.Context()); err != nil || late.Do(t, "EXISTS", key) != "0" {
			t.Fatalf("Renew = %v, or the evicting server has the key", err)
		}
		return strings.Contains(warned.text(), "server 3 has no vote: the policy volatile-lru")
	})

	late.Do(t, "CONFIG", "RESETSTAT")
	began := time.Now()
	for range 20 {
		release(t, granted(t, l))
	}
	var checks int
	_, stats, _ := strings.Cut(late.Do(t, "INFO", "commandstats"), "cmdstat_info:")
	_, _ = fmt.Sscanf(stats, "calls=%d", &checks) // the line is missing if there was none
	if took := time.Since(began); checks > 1+int(took/time.Second) {
		t.Errorf("%d checks of the refused server in %v, want one a second", checks, took)
	}

	late.Do(t, "CONFIG", "SET", "maxmemory-policy", "noeviction")
	eventually(t, "the repaired server is asked", func() bool {
		defer release(t, granted(t, l))
		return late.Do(t, "EXISTS", key) == "1"
	})
}

func TestCluster_unsafeShardThatWasSilentAtFirst(t *testing.T) {
	t.Parallel()
	nodes := realserver.RedisCluster(t, 2)
	const onFirst, onSecond = "{b}", "{a}" // slots 3300 and 15495
	rdb := redis.NewClusterClient(&redis.ClusterOptions{Addrs: []string{nodes[0].Addr()}, ReadTimeout: 500 * time.Millisecond, MaxRetries: -1})
	defer rdb.Close()
	t.Run("behind a wrapper", func(t *testing.T) {
		checkRefused(t, lock.RiskEviction, "hides the shards", mutexOn(struct{ redislock.Client }{rdb}))
	})

	configure(t, nodes[1], evicting...)
	thaw := nodes[1].Freeze(t)
	l := must(redislock.New(rdb, unhurried))
	defer l.Close()
	release(t, startOn(t.Context(), l, onFirst).granted(t))
	thaw()
	if _, err := startOn(t.Context(), l, onSecond).result(t); !errors.Is(err, lock.ErrUnsafeServer) {
		t.Errorf("Acquire on the evicting shard = %v, want ErrUnsafeServer", err)
	}
}
