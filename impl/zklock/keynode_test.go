package zklock_test

import (
	"context"
	"errors"
	"math"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	client "github.com/go-zookeeper/zk"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

var everybody = client.WorldACL(client.PermAll)

// nodeWithData locks a node of the application, with every kind of lock.
func nodeWithData(t *testing.T, b backend) {
	admin, cfg := b.admin(t), zklock.Config{Base: "/app"}
	must(admin.Create("/app", nil, 0, everybody))
	must(admin.Create("/app/config", []byte("precious"), 0, everybody))
	untouched := func(after string) {
		t.Helper()
		data, stat, err := admin.Get("/app/config")
		if err != nil || string(data) != "precious" || stat.Version != 0 {
			t.Fatalf("after %s: data %q in version %d, %v", after, data, stat.Version, err)
		}
	}
	c, _ := b.client(t)
	m, rw, s := must(zklock.New(c, cfg)), must(zklock.NewReadWrite(c, cfg)), must(zklock.NewSemaphore(c, 1, cfg))
	t.Cleanup(func() { _, _, _ = m.Close(), rw.Close(), s.Close() })
	for _, l := range []lock.Locker{m, rw.Writer(), s} {
		lease := b.acquire(t, l, "config")
		untouched("Acquire")
		if _, err := l.TryAcquire(t.Context(), "config"); !errors.Is(err, lock.ErrHeld) {
			t.Errorf("TryAcquire: %v, want ErrHeld", err)
		}
		untouched("a refused TryAcquire")
		must(0, lease.Release(t.Context()))
		untouched("Release")
	}
	if err := m.Forget(t.Context(), "config"); err == nil {
		t.Error("Forget reports success")
	}
	untouched("Forget")
}

// dataUnderTheLock writes to a node that the lock has made. A container next to it shows
// when the server has deleted those that are empty.
func dataUnderTheLock(t *testing.T, b backend) {
	admin := b.admin(t)
	c, _ := b.client(t)
	m := must(zklock.New(c, zklock.Config{Base: "/config"}))
	lease := b.acquire(t, m, "db")
	must(admin.Set("/config/db", []byte("precious"), -1))
	must(0, errors.Join(lease.Release(t.Context()), m.Close()))
	for range 2 { // the second round begins after the first has ended
		must(admin.CreateContainer("/config/witness", nil, client.FlagContainer, everybody))
		must(0, admin.Delete(must(admin.Create("/config/witness/child", nil, 0, everybody)), -1))
		waitUntil(t, func() bool {
			found, _, err := admin.Exists("/config/witness")
			return err == nil && !found
		})
	}
	if data, _, err := admin.Get("/config/db"); string(data) != "precious" {
		t.Errorf("data %q, %v", data, err)
	}
}

// keyNodesGoAway also takes each lock again, with both this package and go-zookeeper.
func keyNodesGoAway(t *testing.T, b backend) {
	admin := b.admin(t)
	m, _ := b.mutex(t)
	first := b.acquire(t, m, "once")
	must(admin.Create("/lockstep/kept", nil, 0, everybody))
	must(0, b.acquire(t, m, "kept").Release(t.Context()))
	must(0, first.Release(t.Context()))
	must(0, m.Close())
	if found, _, err := admin.Exists("/lockstep/once"); found || err != nil {
		t.Errorf("the node that the lock made is still there, or: %v", err)
	}
	if found, _, err := admin.Exists("/lockstep/kept"); !found {
		t.Errorf("the node that the application made is gone: %v", err)
	}

	m, _ = b.mutex(t)
	again := b.acquire(t, m, "once")
	before, _ := first.Token()
	if after, _ := again.Token(); after <= before {
		t.Errorf("token %d after %d", after, before)
	}
	theirs, locked := client.NewLock(admin, "/lockstep/once", everybody), make(chan error, 1)
	go func() { locked <- theirs.Lock() }()
	watcher, _ := b.client(t)
	b.waitQueue(t, watcher, "once", 2)
	must(0, again.Release(t.Context()))
	must(0, errors.Join(<-locked, theirs.Unlock(), m.Close()))
	must(0, errors.Join(theirs.Lock(), theirs.Unlock()))
}

func TestSweep_deletesOnlyEmptyNodes(t *testing.T) {
	inBubble(t, func(t *testing.T, w world) {
		p := w.process()
		check := func(want ...string) {
			t.Helper()
			time.Sleep(2 * time.Minute)
			if got := slices.Sorted(slices.Values(must(p.conn.Children(t.Context(), "/lockstep")))); !slices.Equal(got, want) {
				t.Errorf("nodes %q, want %q", got, want)
			}
		}
		held, written := w.acquire(p, "held"), w.acquire(p, "written")
		must(0, p.conn.Set(t.Context(), "/lockstep/written", []byte("precious")))
		w.release(written)
		for i := range 100 {
			w.release(w.acquire(p, strconv.Itoa(i)))
		}
		check("held", "written")
		w.release(held)
		check("written")
	})
}

// oddKeys holds all keys at once, so no two of them are one lock.
func oddKeys(t *testing.T, b backend) {
	m, _ := b.mutex(t)
	for _, key := range []string{
		"\xff", "\xfe", "\ufffd", "%FF", "%ff", "\x00", " ", "\n", ".", "..", "%2E", "/", "//", "odd", "odd/", "odd/x", "../odd", "ODD",
		"é", "e\u0301", "\U0001F512", "zookeeper", "lock-0000000000", strings.Repeat("\xff", 1024),
	} {
		lease, err := m.TryAcquire(t.Context(), key)
		if err != nil {
			t.Fatalf("%.20q: %v", key, err)
		}
		token, _ := lease.Token()
		if s, err := m.Inspect(t.Context(), key); err != nil || len(s.Holders) != 1 || s.Holders[0].Token != token {
			t.Errorf("%.20q has token %d; the server has %+v, %v", key, token, s, err)
		}
	}
}

func TestRelease_lastNumberSparesData(t *testing.T) {
	inBubble(t, func(t *testing.T, w world) {
		p := w.process()
		must(p.conn.Create(t.Context(), "/lockstep", persistent))
		must(p.conn.Create(t.Context(), "/lockstep/k", persistent))
		must(0, w.srv.Machine().SetCounter("/lockstep/k", math.MaxInt32))
		lease := w.acquire(p, "k")
		must(0, p.conn.Set(t.Context(), "/lockstep/k", []byte("precious")))
		w.release(lease)
		if n, err := p.conn.Get(t.Context(), "/lockstep/k"); string(n.Data) != "precious" {
			t.Errorf("data %q, %v", n.Data, err)
		}
	})
}

func TestForget_dataWrittenMeanwhile(t *testing.T) {
	inBubble(t, func(t *testing.T, w world) {
		p, app := w.process(), w.process()
		w.release(w.acquire(p, "k"))
		w.srv.SetFault(func(_ int64, req state.Request) zkAction {
			if req.Op == state.OpDelete {
				must(0, app.conn.Set(context.Background(), "/lockstep/k", []byte("precious")))
			}
			return pass
		})
		forgot := p.Forget(t.Context(), "k")
		if n, err := app.conn.Get(t.Context(), "/lockstep/k"); forgot == nil || string(n.Data) != "precious" {
			t.Errorf("Forget: %v; data %q, %v", forgot, n.Data, err)
		}
	})
}

// A wrapper's sweep deletes an empty node, but not one that gets data just before the deletion.
func TestSweep_wrapper(t *testing.T) {
	inBubble(t, func(t *testing.T, w world) {
		app := w.process()
		m := must(zklock.New(struct{ zkconn.Conn }{w.dial(w.srv.NewLink())}, zklock.Config{}))
		defer m.Close()
		w.release(w.acquire(m, "empty"))
		w.release(w.acquire(m, "written"))
		w.srv.SetFault(func(_ int64, req state.Request) zkAction {
			if req.Op == state.OpDelete && req.Path == "/lockstep/written" {
				must(0, app.conn.Set(context.Background(), req.Path, []byte("precious")))
			}
			return pass
		})
		time.Sleep(2 * time.Minute)
		if got := must(app.conn.Children(t.Context(), "/lockstep")); !slices.Equal(got, []string{"written"}) {
			t.Errorf("nodes %q, want only the written one", got)
		}
	})
}

// ownConn is an importer's own Conn: it has only the methods of the interface, and its own sessions.
type ownConn struct{ zkconn.Conn }

func (c ownConn) Session() zkconn.Session {
	s := c.Conn.Session()
	return zkconn.Session{ID: s.ID, Timeout: s.Timeout}
}

func TestForget_ownConn(t *testing.T) {
	inBubble(t, func(t *testing.T, w world) {
		conn := ownConn{w.dial(w.srv.NewLink())}
		m := must(zklock.New(conn, zklock.Config{}))
		defer m.Close()
		w.release(w.acquire(m, "k"))
		time.Sleep(2 * time.Minute) // its nodes are persistent
		for _, data := range []string{"precious", ""} {
			must(0, conn.Set(t.Context(), "/lockstep/k", []byte(data)))
			forgot := m.Forget(t.Context(), "k")
			_, err := conn.Get(t.Context(), "/lockstep/k")
			if empty := data == ""; (forgot == nil) != empty || errors.Is(err, zkconn.ErrNoNode) != empty {
				t.Fatalf("with data %q: Forget: %v; Get: %v", data, forgot, err)
			}
		}
	})
}
