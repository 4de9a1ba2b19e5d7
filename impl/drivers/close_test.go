package drivers_test

import (
	"errors"
	"net/http"
	"testing"
	"testing/synctest"

	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/consullock"
	"github.com/lockstep-sim/lockstep/impl/embedded/consul"
	"github.com/lockstep-sim/lockstep/impl/embedded/zk"
	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
	"github.com/lockstep-sim/lockstep/internal/dev/virtualetcd"
)

// closers return each kind of client with a Close of its own, on a server that runs in virtual time.
// The other lockers leave Close to lifecycle.Keeper.
var closers = map[string]func(*testing.T) lock.Client{
	"redis URL":  func(t *testing.T) lock.Client { return open(t, "embedded:redis") },
	"sqlite URL": func(t *testing.T) lock.Client { return open(t, "embedded:sqlite") },
	"consullock": func(t *testing.T) lock.Client {
		store := consul.NewStore(consul.Options{})
		t.Cleanup(store.Close)
		client, err := api.NewClient(&api.Config{HttpClient: &http.Client{Transport: consul.Transport(store)}})
		must(t, err)
		m, err := consullock.New(client, consullock.Config{})
		must(t, err)
		return m
	},
	"etcdlock": func(t *testing.T) lock.Client {
		client, err := virtualetcd.Start(t).NewClient()
		must(t, err)
		t.Cleanup(func() { _ = client.Close() })
		l, err := etcdlock.New(client, etcdlock.Config{})
		must(t, err)
		return l
	},
	"zklock": func(t *testing.T) lock.Client {
		m, _ := zkInMemory(t)
		return m
	},
	"zkconn": func(t *testing.T) lock.Client {
		m, conn := zkInMemory(t)
		return connCloser{m, conn}
	},
}

func zkInMemory(t *testing.T) (*zklock.Mutex, *zkconn.Client) {
	server := zk.InMemory(zk.Options{})
	t.Cleanup(func() { _ = server.Close() })
	conn, err := zkconn.Dial(t.Context(), zkconn.Config{Servers: []string{"127.0.0.1:1"}, Dialer: server.Dial})
	must(t, err)
	t.Cleanup(conn.Close)
	m, err := zklock.New(conn, zklock.Config{})
	must(t, err)
	t.Cleanup(func() { _ = m.Close() })
	return m, conn
}

// connCloser closes the connection instead of the locker.
type connCloser struct {
	lock.Locker
	conn *zkconn.Client
}

func (c connCloser) Close() error {
	c.conn.Close()
	return nil
}

// eachCloser runs test in virtual time with every client of closers.
func eachCloser(t *testing.T, test func(*testing.T, lock.Client)) {
	for name, connect := range closers {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { test(t, connect(t)) })
		})
	}
}

// holdUntilClose takes a lock, and calls f when the lease ends.
func holdUntilClose(t *testing.T, c lock.Client, f func()) {
	lease, err := c.Acquire(t.Context(), "k")
	must(t, err)
	lease.(interface{ OnEnd(func()) }).OnEnd(f)
}

func TestClose_secondWaitsForFirst(t *testing.T) {
	eachCloser(t, func(t *testing.T, c lock.Client) {
		proceed := make(chan struct{})
		holdUntilClose(t, c, func() { <-proceed }) // stops the first Close before it frees the lock
		results := make(chan error, 2)
		for range 2 {
			go func() { results <- c.Close() }()
			synctest.Wait()
		}
		if len(results) > 0 {
			t.Error("Close has returned while the lock is still held")
		}
		close(proceed)
		must(t, errors.Join(<-results, <-results))
	})
}

// The first Close waits for the callback, so the second one has to give up.
func TestClose_fromCallback(t *testing.T) {
	eachCloser(t, func(t *testing.T, c lock.Client) {
		var inner error
		holdUntilClose(t, c, func() { inner = c.Close() })
		must(t, c.Close())
		if _, silent := c.(connCloser); !silent && !errors.Is(inner, lock.ErrUnknownOutcome) {
			t.Errorf("Close in a callback = %v, want ErrUnknownOutcome", inner)
		}
	})
}
