package redislock_test

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
)

// resharding is a cluster of two primaries. Each test moves a slot of its own.
type resharding struct {
	source, target *realserver.RedisServer
	rdb            *redis.ClusterClient
	names          int
}

// move is the migration of one lock's slot.
type move struct {
	*resharding
	t         *testing.T
	key, slot string
	moved     func(key, lockKey string) bool
}

// stages select the keys that have reached the target when a move stalls.
var stages = map[string]func(key, lockKey string) bool{
	"nothing moved":    func(_, _ string) bool { return false },
	"lock moved":       func(key, lockKey string) bool { return key == lockKey },
	"other keys moved": func(key, lockKey string) bool { return key != lockKey },
	"all moved":        func(_, _ string) bool { return true },
}

// run runs a test at every stage of a move.
func (r *resharding) run(t *testing.T, name string, test func(*testing.T, move)) {
	for stage, moved := range stages {
		t.Run(name+"/"+stage, func(t *testing.T) {
			m := move{resharding: r, t: t, moved: moved}
			for m.slot == "" {
				r.names++
				m.key = fmt.Sprint("job", r.names)
				if slot := must(r.rdb.ClusterKeySlot(t.Context(), m.key).Result()); slot < 8192 {
					m.slot = fmt.Sprint(slot)
				}
			}
			test(t, m)
		})
	}
}

func (m move) begin() {
	m.target.Do(m.t, "CLUSTER", "SETSLOT", m.slot, "IMPORTING", m.source.Do(m.t, "CLUSTER", "MYID"))
	m.source.Do(m.t, "CLUSTER", "SETSLOT", m.slot, "MIGRATING", m.target.Do(m.t, "CLUSTER", "MYID"))
	m.migrate(m.moved)
}

func (m move) finish() {
	m.migrate(stages["all moved"])
	id := m.target.Do(m.t, "CLUSTER", "MYID")
	m.target.Do(m.t, "CLUSTER", "SETSLOT", m.slot, "NODE", id)
	m.source.Do(m.t, "CLUSTER", "SETSLOT", m.slot, "NODE", id)
}

func (m move) migrate(selected func(key, lockKey string) bool) {
	host, port, _ := net.SplitHostPort(m.target.Addr())
	keys := m.source.Do(m.t, "CLUSTER", "GETKEYSINSLOT", m.slot, 100)
	for key := range strings.FieldsSeq(strings.Trim(keys, "[]")) {
		if selected(key, m.key) {
			m.source.Do(m.t, "MIGRATE", host, port, key, 0, patience.Milliseconds())
		}
	}
}

func (m move) subkey(suffix string) string { return "{" + m.key + "}:" + suffix }

func (m move) hold(l lock.Locker) lock.Lease {
	m.t.Helper()
	closeWithTest(m.t, l)
	return startOn(m.t.Context(), l, m.key).granted(m.t)
}

// wait starts an Acquire, and returns when the lock has the given number of waiters.
func (m move) wait(ctx context.Context, l lock.Locker, waiters int) *acquisition {
	closeWithTest(m.t, l)
	a := startOn(ctx, l, m.key)
	eventually(m.t, "the waiter is queued", func() bool { return len(m.inspect(l).Waiters) == waiters })
	return a
}

func (m move) inspect(l lock.Locker) lock.State {
	m.t.Helper()
	state, err := l.(lock.Inspector).Inspect(m.t.Context(), m.key)
	if err != nil {
		m.t.Fatal(err)
	}
	return state
}

// listen returns a function that waits for a message on any of the lock's channels.
func (m move) listen() (heard func()) {
	sub := clientOf(m.t, m.source).PSubscribe(m.t.Context(), m.subkey("released*"))
	m.t.Cleanup(func() { _ = sub.Close() })
	must(sub.ReceiveTimeout(m.t.Context(), patience))
	return func() {
		m.t.Helper()
		if _, err := sub.ReceiveTimeout(m.t.Context(), patience); err != nil {
			m.t.Fatalf("nobody was woken: %v", err)
		}
	}
}

// lockKinds build, for each kind of lock on one server, a holder and a locker that waits for it.
var lockKinds = map[string]func(redislock.Client, redislock.Config) (holder, waiter lock.Locker){
	"mutex": func(rdb redislock.Client, cfg redislock.Config) (_, _ lock.Locker) {
		return must(redislock.New(rdb, cfg)), must(redislock.New(rdb, cfg))
	},
	"reentrant": func(rdb redislock.Client, cfg redislock.Config) (_, _ lock.Locker) {
		return must(redislock.NewReentrant(rdb, cfg)), must(redislock.NewReentrant(rdb, cfg))
	},
	"fair": func(rdb redislock.Client, cfg redislock.Config) (_, _ lock.Locker) {
		return must(redislock.NewFair(rdb, cfg)), must(redislock.NewFair(rdb, cfg))
	},
	"writer": func(rdb redislock.Client, cfg redislock.Config) (_, _ lock.Locker) {
		return must(redislock.NewReadWrite(rdb, cfg)).Writer(), must(redislock.NewReadWrite(rdb, cfg)).Writer()
	},
	"reader": func(rdb redislock.Client, cfg redislock.Config) (_, _ lock.Locker) {
		cfg.PreferWriters = true
		return must(redislock.NewReadWrite(rdb, cfg)).Reader(), must(redislock.NewReadWrite(rdb, cfg)).Writer()
	},
	"semaphore": func(rdb redislock.Client, cfg redislock.Config) (_, _ lock.Locker) {
		cfg.Fencing = false
		return must(redislock.NewSemaphore(rdb, 1, cfg)), must(redislock.NewSemaphore(rdb, 1, cfg))
	},
}

func TestDeployment_movingSlot(t *testing.T) {
	sweep.Only(t)
	t.Parallel()
	nodes := realserver.RedisCluster(t, 2)
	rdb := redis.NewClusterClient(&redis.ClusterOptions{Addrs: []string{nodes[0].Addr()}, ReadTimeout: patience})
	defer rdb.Close()
	r := &resharding{source: nodes[0], target: nodes[1], rdb: rdb}
	for kind, build := range lockKinds {
		for _, fencing := range []bool{false, true} {
			cfg := unhurried
			cfg.Fencing = fencing
			for name, test := range map[string]func(t *testing.T, m move, holder, waiter lock.Locker){
				"alone": aloneInMove, "hand over": handOverInMove, "give up": giveUpInMove, "operator": operatorInMove,
			} {
				r.run(t, fmt.Sprintf("%s/%s,fencing=%t", name, kind, fencing), func(t *testing.T, m move) {
					holder, waiter := build(rdb, cfg)
					test(t, m, holder, waiter)
				})
			}
		}
	}
	r.run(t, "last writer gives up", lastWriterInMove)
	r.run(t, "dead fair waiter", deadWaiterInMove)
	r.run(t, "expired permit", expiredPermitInMove)
	r.run(t, "latch", latchInMove)
}

func aloneInMove(t *testing.T, m move, holder, _ lock.Locker) {
	lease := m.hold(holder)
	m.begin()
	if err := lease.(lock.Renewer).Renew(t.Context()); err != nil {
		t.Errorf("Renew = %v", err)
	}
	release(t, lease)
	next := startOn(t.Context(), holder, m.key)
	m.finish()
	release(t, next.granted(t))
}

func handOverInMove(t *testing.T, m move, holder, waiter lock.Locker) {
	lease, next, heard := m.hold(holder), m.wait(t.Context(), waiter, 1), m.listen()
	m.begin()
	release(t, lease)
	heard()
	m.finish()
	release(t, next.granted(t))
}

func giveUpInMove(t *testing.T, m move, holder, waiter lock.Locker) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	lease, first, second := m.hold(holder), m.wait(ctx, waiter, 1), m.wait(t.Context(), waiter, 2)
	quitter := m.inspect(holder).Waiters[0]
	m.begin()
	cancel()
	if _, err := first.result(t); !errors.Is(err, context.Canceled) {
		t.Errorf("Acquire = %v, want it canceled", err)
	}
	eventually(t, "the waiter has left", func() bool { return m.inspect(holder).Waiters[0] != quitter })
	m.finish()
	release(t, lease)
	release(t, second.granted(t))
}

func operatorInMove(t *testing.T, m move, holder, _ lock.Locker) {
	want, _ := m.hold(holder).Token()
	m.begin()
	state := m.inspect(holder)
	if len(state.Holders) != 1 || state.Holders[0].Token != want {
		t.Fatalf("Inspect = %+v, want one holder with token %d", state, want)
	}
	if err := holder.(lock.Inspector).Free(t.Context(), m.key, state.Holders[0]); err != nil {
		t.Errorf("Free = %v", err)
	}
}

func lastWriterInMove(t *testing.T, m move) {
	reader, writer := lockKinds["reader"](m.rdb, unhurried)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	m.hold(reader)
	m.wait(ctx, writer, 1)
	heard := m.listen()
	m.begin()
	cancel()
	heard()
}

func deadWaiterInMove(t *testing.T, m move) {
	lease := m.hold(must(redislock.NewFair(m.rdb, unhurried)))
	m.source.Do(t, "RPUSH", m.subkey("queue"), "dead")
	m.source.Do(t, "ZADD", m.subkey("deadlines"), 1, "dead")
	m.begin()
	release(t, lease)
}

func expiredPermitInMove(t *testing.T, m move) {
	m.source.Do(t, "ZADD", m.key, time.Now().Add(-time.Minute).UnixMilli(), rand.Text()) // as a default owner leaves it
	m.source.Do(t, "PEXPIRE", m.key, time.Hour.Milliseconds())
	m.begin()
	lease, err := must(redislock.NewSemaphore(m.rdb, 1, unhurried)).TryAcquire(t.Context(), m.key)
	if err != nil {
		t.Fatalf("TryAcquire = %v", err)
	}
	release(t, lease)
}

func latchInMove(t *testing.T, m move) {
	latch, heard := must(redislock.NewLatch(m.rdb, unhurried)), m.listen()
	must(latch.Set(t.Context(), m.key, 1))
	m.begin()
	if left, err := latch.CountDown(t.Context(), m.key); left != 0 || err != nil {
		t.Fatalf("CountDown = %d, %v", left, err)
	}
	heard()
	if err := latch.Wait(t.Context(), m.key); err != nil {
		t.Errorf("Wait = %v", err)
	}
}

func TestCluster_untaggedTokenKey(t *testing.T) {
	t.Parallel()
	node := realserver.RedisCluster(t, 1)[0]
	routing := redis.NewClusterClient(&redis.ClusterOptions{Addrs: []string{node.Addr()}, ReadTimeout: patience})
	defer routing.Close()
	cfg := unhurried
	cfg.Fencing, cfg.TokenKey = true, func(string) string { return "orders" }
	const key = "{orders}:lock"
	for _, rdb := range []redislock.Client{routing, clientOf(t, node)} {
		for _, kind := range []string{"mutex", "reentrant", "fair", "writer"} {
			t.Run(fmt.Sprintf("%T/%s", rdb, kind), func(t *testing.T) {
				node.Do(t, "FLUSHALL")
				l, _ := lockKinds[kind](rdb, cfg)
				closeWithTest(t, l)
				node.Do(t, "SET", "orders", ahead)
				lease := checkToken(t, startOn(t.Context(), l, key).granted(t), 1)
				if _, err := redislock.RaiseToken(t.Context(), rdb, cfg, key, ahead+500); err != nil {
					t.Fatal(err)
				}
				state, err := l.(lock.Inspector).Inspect(t.Context(), key)
				if err != nil || len(state.Holders) != 1 || state.Holders[0].Token != ahead+1 {
					t.Errorf("Inspect = %+v, %v; want one holder with token 1", state, err)
				}
				release(t, lease)
				checkToken(t, startOn(t.Context(), l, key).granted(t), 501)
			})
		}
	}
}
