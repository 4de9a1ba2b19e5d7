//go:build unix

package zklock_test

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/plain/onzookeeper"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// Each case attacks one step of the argument in docs/reference/zookeeper.md. Its victim can reach
// only one member, so it must stop by its own clock.
func TestDeployment_neverTwoHolders(t *testing.T) {
	e := startEnsemble(t)
	for name, attack := range map[string]func(*contest){
		"follower dies after a check":      followerDiesAfterCheck,
		"follower dies after a late check": followerDiesAfterLateCheck,
		"waiter's follower is not heard":   waitersFollowerUnheard,
		"leader is replaced unawares":      leaderReplacedUnawares,
	} {
		t.Run("plain/"+name, func(t *testing.T) { attack(e.contest(t, plainClient)) })
		t.Run("zklock/"+name, func(t *testing.T) { attack(e.contest(t, productionClient)) })
	}
	// The plain lock opens its session within Do, so it is never idle.
	t.Run("zklock/idle client's follower is not asked", func(t *testing.T) {
		idleClientsFollowerUnasked(e.contest(t, productionClient))
	})
}

// followerDiesAfterCheck leaves the leader without a report of the holder's latest check.
func followerDiesAfterCheck(c *contest) {
	wire := new(tap)
	c.await(c.hold("A", c.client("follower", 30*time.Second, wire)), "A holds the lock")
	c.await(wire.afterChecks(1), "A's check is answered")
	c.roles["follower"].fail(c.T, syscall.SIGKILL)
	c.succeed("leader")
}

// followerDiesAfterLateCheck also delays the holder's requests, so that the last reported one is old.
func followerDiesAfterLateCheck(c *contest) {
	const session = 36 * time.Second
	wire := new(tap)
	c.await(c.hold("A", c.client("follower", session, wire)), "A holds the lock")
	c.await(wire.afterChecks(1), "A's check is answered")
	time.AfterFunc(session*3/5, wire.requests.hold(c.T))
	select {
	case <-wire.afterChecks(2): // the delayed one, and one that is overdue by then
	case <-c.stopped:
	}
	c.roles["follower"].fail(c.T, syscall.SIGKILL)
	c.succeed("leader")
}

// waitersFollowerUnheard hands the lock to a waiter whose follower hears the leader, but is not heard.
func waitersFollowerUnheard(c *contest) {
	const session = 12 * time.Second // below syncLimit, after which the leader drops the follower
	first, second := c.client("leader", time.Minute, new(tap)), c.client("follower", session, new(tap))
	check(c.T, first(c.Context(), func(held context.Context) {
		c.hold("B", second)
		c.awaitQueue(2)
		c.link("follower").up.hold(c.T)
		working, cancel := context.WithTimeout(held, session*3/4)
		defer cancel()
		<-working.Done()
	}))
	c.succeed("leader")
}

// leaderReplacedUnawares lets the others elect a new leader, while the old one serves the holder until syncLimit.
func leaderReplacedUnawares(c *contest) {
	wire := new(tap)
	c.await(c.hold("A", c.client("leader", c.shortestSession, wire)), "A holds the lock")
	wire.refuses.Store(true) // or A would find its session again once its member follows
	for _, role := range []string{"follower", "other", "observer"} {
		c.link(role).reset(c.T)
	}
	eventually(c.T, "the others have a leader", func() bool {
		return c.roles["follower"].status("Mode") == "leader" || c.roles["other"].status("Mode") == "leader"
	})
	c.succeed("other")
}

// idleClientsFollowerUnasked keeps the leader's pings from a follower, which therefore reports nothing. The
// follower then gets a create through, and the leader hears no more of it.
func idleClientsFollowerUnasked(c *contest) {
	const session = 12 * time.Second
	a, link := c.client("follower", session, new(tap)), c.link("follower")
	resume := link.down.hold(c.T)
	idle, cancel := context.WithTimeout(c.Context(), session*3/4)
	defer cancel()
	<-idle.Done()
	c.hold("A", a)
	c.awaitQueue(1)
	link.up.hold(c.T)
	resume()
	c.succeed("leader")
}

// do runs work under the lock of one client.
type do func(ctx context.Context, work func(held context.Context)) error

// lockKind is a way to lock the queue at a path below /lockstep.
type lockKind struct {
	open func(t *testing.T, key, addr string, session time.Duration, dial zk.Dialer) do
	// shortestSession is the least that its documents allow with the syncLimit of memberConfig.
	shortestSession time.Duration
}

var plainClient = lockKind{
	shortestSession: 34 * time.Second,
	open: func(_ *testing.T, key, addr string, session time.Duration, dial zk.Dialer) do {
		connect := func(timeout time.Duration) (*zk.Conn, error) {
			conn, _, err := zk.Connect([]string{addr}, timeout, zk.WithDialer(dial), zk.WithLogger(log.New(io.Discard, "", 0)))
			return conn, err
		}
		l := onzookeeper.Lock{Connect: connect, Key: "/lockstep/" + key, TTL: session, Wait: patience}
		return func(ctx context.Context, work func(context.Context)) error {
			return l.Do(ctx, func(held context.Context, _ int64) error {
				work(held)
				return nil
			})
		}
	},
}

var productionClient = lockKind{
	shortestSession: 12 * time.Second, // less would do, but not on a busy machine
	open: func(t *testing.T, key, addr string, session time.Duration, dial zk.Dialer) do {
		conn, err := zkconn.Dial(t.Context(), zkconn.Config{
			Servers: []string{addr}, SessionTimeout: session, DialTimeout: patience, Dialer: dial,
		})
		check(t, err)
		mutex := lockKinds["mutex"](t, conn)
		t.Cleanup(conn.Close)
		return func(ctx context.Context, work func(context.Context)) error {
			return lock.Do(ctx, mutex, key, func(held context.Context) error {
				work(held)
				return nil
			})
		}
	},
}

// contest is one case. It has a victim, and then a successor who checks that the victim has stopped.
type contest struct {
	*testing.T
	lockKind
	roles map[string]*member
	key   string
	admin *zkconn.Client

	victim  atomic.Pointer[string] // its name, while it works
	stopped chan struct{}          // closed when its work has ended
}

var contests atomic.Int64

func (e ensemble) contest(t *testing.T, kind lockKind) *contest {
	c := &contest{T: t, lockKind: kind, roles: e.roles(t), stopped: make(chan struct{})}
	c.key = fmt.Sprint("contest", contests.Add(1))
	c.admin, _ = e.connect(t, c.roles["leader"], 3*patience)
	for _, p := range []string{"/lockstep", "/lockstep/" + c.key} {
		if _, err := c.admin.Create(t.Context(), p, persistent); !errors.Is(err, zkconn.ErrNodeExists) {
			check(t, err)
		}
	}
	// On a cold server, the victim's first requests would be too slow for the timing of a case.
	check(t, c.client("follower", time.Minute, new(tap))(t.Context(), func(context.Context) {}))
	return c
}

// client returns a client that knows only the member with a role.
func (c *contest) client(role string, session time.Duration, wire *tap) do {
	return c.open(c.T, c.key, c.roles[role].addr, session, wire.dial)
}

// link returns the relay from a member to the leader.
func (c *contest) link(role string) *link { return c.roles[role].links[c.roles["leader"]] }

// hold starts the victim, which works until it loses the lock. The channel is closed when it begins.
func (c *contest) hold(name string, victim do) <-chan struct{} {
	begun, returned := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(returned)
		err := victim(c.Context(), func(held context.Context) {
			c.victim.Store(&name)
			close(begun)
			<-held.Done()
			c.victim.Store(nil)
			close(c.stopped)
		})
		c.Logf("%s: %v", name, err)
	}()
	c.Cleanup(func() { <-returned })
	return begun
}

// succeed takes the lock through the member with a role, which needs the victim's session to end.
func (c *contest) succeed(role string) {
	eventually(c.T, "the successor's member serves", func() bool { return c.roles[role].status("Mode") != "" })
	ctx, cancel := context.WithTimeout(c.Context(), patience)
	defer cancel()
	check(c.T, c.client(role, time.Minute, new(tap))(ctx, func(context.Context) {
		if victim := c.victim.Load(); victim != nil {
			c.Errorf("a second client has the lock while %s still works", *victim)
		}
	}))
}

func (c *contest) await(event <-chan struct{}, what string) {
	c.Helper()
	select {
	case <-event:
	case <-time.After(patience):
		c.Fatalf("waited in vain until %s", what)
	}
}

// awaitQueue waits until the leader has a queue of n nodes.
func (c *contest) awaitQueue(n int) {
	eventually(c.T, "the client has its node", func() bool {
		names, _ := c.admin.Children(c.Context(), "/lockstep/"+c.key)
		return len(names) == n
	})
}

// tap is a client's way to its member. It counts the client's checks, and can delay its requests.
type tap struct {
	requests valve
	refuses  atomic.Bool // new connections

	mu      sync.Mutex
	left    int
	reached chan struct{}
}

// afterChecks returns a channel that is closed when n more checks have been answered. A check ends with a Get.
func (w *tap) afterChecks(n int) <-chan struct{} {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.left, w.reached = n, make(chan struct{})
	return w.reached
}

func (w *tap) checked() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.left--
	if w.left == 0 {
		close(w.reached)
	}
}

func (w *tap) dial(network, address string, timeout time.Duration) (net.Conn, error) {
	if w.refuses.Load() {
		return nil, syscall.ECONNREFUSED
	}
	server, err := net.DialTimeout(network, address, timeout)
	if err != nil {
		return nil, err
	}
	var get atomic.Uint32 // the request's number
	return proxy(server, func(frame []byte, first bool) bool {
		w.requests.pass()
		if !first && state.Op(binary.BigEndian.Uint32(frame[8:])) == state.OpGetData {
			get.Store(binary.BigEndian.Uint32(frame[4:]))
		}
		return true
	}, func(frame []byte, first bool) bool {
		if !first && binary.BigEndian.Uint32(frame[4:]) == get.Load() {
			w.checked()
		}
		return true
	}), nil
}
