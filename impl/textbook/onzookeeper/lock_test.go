package onzookeeper_test

import (
	"context"
	"errors"
	"net"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk"
	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/locktest"
	"github.com/lockstep-sim/lockstep/impl/textbook/onzookeeper"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const key = "order:1"

// timeout is the shortest session that the embedded server grants.
const timeout = 4 * time.Second

var capabilities = locktest.Capabilities{
	TTL: timeout, SessionBound: true, Fencing: true, Fair: true, ReportsHeld: true, FinishesRelease: true,
}

func TestConformance_embedded(t *testing.T) {
	locktest.Run(t, locktest.Suite{Capabilities: capabilities, In: synctest.Test, Start: func(t *testing.T) locktest.Backend {
		server := inMemory(t)
		return backend(t, func(t *testing.T) (zkconn.Conn, func()) {
			link := server.NewLink()
			return connect(t, "127.0.0.1", link.Dial), link.Partition
		})
	}})
}

func TestConformance_real(t *testing.T) {
	addr := realserver.ZooKeeper(t).Addr()
	locktest.Run(t, locktest.Suite{Capabilities: capabilities, Start: func(t *testing.T) locktest.Backend {
		return backend(t, func(t *testing.T) (zkconn.Conn, func()) {
			dial, crash := crashable()
			return connect(t, addr, dial), crash
		})
	}})
}

func backend(t *testing.T, client func(*testing.T) (conn zkconn.Conn, crash func())) locktest.Backend {
	admin, _ := client(t)
	return locktest.Backend{
		Client: func(t *testing.T) (lock.Locker, func()) {
			conn, crash := client(t)
			return onzookeeper.Locker{Conn: conn}, crash
		},
		Left: func(t *testing.T) (nodes []string) {
			for _, key := range children(t, admin, "/lockstep") {
				nodes = append(nodes, children(t, admin, "/lockstep/"+key)...)
			}
			return nodes
		},
		Waiting: func(t *testing.T, key string) int { return len(children(t, admin, "/lockstep/"+key)) - 1 },
	}
}

func TestLocker_defaults(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		conn := connect(t, "127.0.0.1", inMemory(t).Dial)
		lease, err := onzookeeper.Locker{Conn: conn}.Acquire(t.Context(), "orders/1")
		must(t, err)
		nodes := children(t, conn, "/lockstep/orders%2F1")
		if len(nodes) != 1 || !strings.Contains(nodes[0], lease.Owner()) || len(lease.Owner()) != 26 {
			t.Errorf("the queue is %q, want one node with the lease's random owner %q", nodes, lease.Owner())
		}
		time.Sleep(timeout / 3)
		synctest.Wait()
		if left := time.Until(lease.Deadline()); left != timeout {
			t.Errorf("after a third of the session timeout, the lease has %v left, want it renewed to %v", left, timeout)
		}
		must(t, lease.Release(t.Context()))
	})
}

// A request with an option is refused before anything is sent, so the Locker needs no connection.
func TestAcquire_options(t *testing.T) {
	for name, option := range map[string]lock.Option{
		"WithTTL": lock.WithTTL(time.Minute), "WithFixedLease": lock.WithFixedLease(time.Minute), "WithOwner": lock.WithOwner("me"),
	} {
		if _, err := (onzookeeper.Locker{}).Acquire(t.Context(), key, option); !errors.Is(err, lock.ErrInvalid) {
			t.Errorf("Acquire %s = %v, want ErrInvalid", name, err)
		}
	}
}

// A node that stayed behind would block the queue for as long as its session lives.
func TestLocker_brokenConnection(t *testing.T) {
	for name, fault := range map[string]zk.Fault{
		"lost reply to Create": zk.Once(state.OpCreate, zk.CutAfter),
		"lost Delete":          zk.Once(state.OpDelete, zk.CutBefore),
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				server := inMemory(t)
				l := onzookeeper.Locker{Conn: connect(t, "127.0.0.1", server.Dial)}
				use := func() error {
					lease, err := l.TryAcquire(t.Context(), key)
					if err != nil {
						return err
					}
					return lease.Release(t.Context())
				}
				must(t, use()) // creates the parent nodes
				session := l.Conn.Session().ID
				server.SetFault(fault)
				if err := use(); !errors.Is(err, zkconn.ErrDisconnected) {
					t.Fatalf("the error is %v, want ErrDisconnected", err)
				}
				time.Sleep(timeout)
				must(t, use())
				if l.Conn.Session().ID != session {
					t.Error("the session has expired, want the lock to delete its node")
				}
			})
		})
	}
}

// uncommitted is an ensemble that commits a node's Create only after its client has lost the
// connection. Until a Sync, no server shows the node.
type uncommitted struct {
	zkconn.Conn
	path string
}

func (c *uncommitted) Create(_ context.Context, path string, _ zkconn.Mode) (zkconn.Node, error) {
	c.path = path
	return zkconn.Node{}, zkconn.ErrDisconnected
}

func (c *uncommitted) Sync(ctx context.Context, _ string) (err error) {
	if c.path != "" {
		_, err = c.Conn.Create(ctx, c.path, zkconn.EphemeralSequential)
		c.path = ""
	}
	return err
}

func TestAcquire_lateCreate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		conn := connect(t, "127.0.0.1", inMemory(t).Dial)
		lease, err := onzookeeper.Locker{Conn: conn}.Acquire(t.Context(), "k") // creates the parent nodes
		must(t, err)
		must(t, lease.Release(t.Context()))
		ensemble := &uncommitted{Conn: conn}
		if _, err := (onzookeeper.Locker{Conn: ensemble}).Acquire(t.Context(), "k"); !errors.Is(err, zkconn.ErrDisconnected) {
			t.Fatalf("Acquire = %v, want ErrDisconnected", err)
		}
		must(t, ensemble.Sync(t.Context(), "/"))
		if left := children(t, conn, "/lockstep/k"); len(left) > 0 {
			t.Errorf("the nodes %q stay", left)
		}
	})
}

func TestLease_connCloses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		server := inMemory(t)
		conn := connect(t, "127.0.0.1", server.Dial)
		lease, err := onzookeeper.Locker{Conn: conn}.Acquire(t.Context(), key)
		must(t, err)
		server.SetFault(func(_ int64, req state.Request) zk.Action {
			if req.Has(state.OpCloseSession) && lease.Err() == nil {
				t.Error("the server frees the node while the lease is live")
			}
			return zk.Pass
		})
		conn.Close()
	})
}

// closingConn closes its client just before a holder listens for the end of the session.
type closingConn struct{ *zkconn.Client }

func (c closingConn) OnSessionEnd(f func(int64)) func() {
	c.Close()
	return c.Client.OnSessionEnd(f)
}

func TestAcquire_connCloses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		conn := closingConn{connect(t, "127.0.0.1", inMemory(t).Dial)}
		if lease, err := (onzookeeper.Locker{Conn: conn}).Acquire(t.Context(), key); err == nil && lease.Err() == nil {
			t.Error("a closed client has a live lease")
		}
	})
}

func inMemory(t *testing.T) *zk.Server {
	server := zk.InMemory(zk.Options{})
	t.Cleanup(func() { _ = server.Close() })
	return server
}

type dialer = func(network, addr string, timeout time.Duration) (net.Conn, error)

// crashable returns a TCP dialer. crash closes its connections and makes new ones fail.
func crashable() (dial dialer, crash func()) {
	alive, crash := context.WithCancel(context.Background())
	return func(network, addr string, timeout time.Duration) (net.Conn, error) {
		conn, err := (&net.Dialer{Timeout: timeout}).DialContext(alive, network, addr)
		if err != nil {
			return nil, err
		}
		context.AfterFunc(alive, func() { _ = conn.Close() })
		return wire{conn, alive}, nil
	}, crash
}

// wire sends nothing after a crash, not even before it has been closed.
type wire struct {
	net.Conn
	alive context.Context
}

func (w wire) Write(p []byte) (int, error) {
	if w.alive.Err() != nil {
		return 0, net.ErrClosed
	}
	return w.Conn.Write(p)
}

func connect(t *testing.T, addr string, dial dialer) *zkconn.Client {
	conn, err := zkconn.Dial(t.Context(), zkconn.Config{Servers: []string{addr}, SessionTimeout: timeout, DialTimeout: time.Minute, Dialer: dial})
	must(t, err)
	t.Cleanup(conn.Close)
	return conn
}

func children(t *testing.T, conn zkconn.Conn, path string) []string {
	names, err := conn.Children(t.Context(), path)
	if !errors.Is(err, zkconn.ErrNoNode) {
		must(t, err)
	}
	return names
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
