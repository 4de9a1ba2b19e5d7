package consul

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/hashicorp/consul/api"
)

func startServer(t testing.TB, start func() (*Server, error)) (*Server, *api.Client) {
	t.Helper()
	srv, err := start()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := srv.Close(); err != nil {
			t.Error(err)
		}
	})
	c, err := srv.Client()
	if err != nil {
		t.Fatal(err)
	}
	return srv, c
}

func TestStart_hasALeaderAtOnce(t *testing.T) { startAndAsk(t) }

// The target for a start and a first answer is under 50 ms.
func BenchmarkStart(b *testing.B) {
	for b.Loop() {
		startAndAsk(b)
	}
}

func startAndAsk(t testing.TB) {
	srv, c := startServer(t, func() (*Server, error) { return Start(Options{}) })
	if leader, err := c.Status().Leader(); err != nil || leader == "" {
		t.Fatalf("Leader = %q, %v", leader, err)
	}
	if err := srv.Close(); err != nil {
		t.Fatal(err)
	}
}

func TestCloseCutsBlockingQueries(t *testing.T) {
	srv, c := startServer(t, func() (*Server, error) { return Start(Options{}) })
	ended := make(chan error, 1)
	go func() {
		_, _, err := c.KV().Get("k", &api.QueryOptions{WaitIndex: 99})
		ended <- err
	}()
	untilWatched(t, srv.Store(), 1)
	if err := srv.Close(); err != nil {
		t.Fatal(err)
	}
	if err := <-ended; err == nil {
		t.Error("the blocked query was answered")
	}
}

func TestCancelledQueryEndsOnTheServerToo(t *testing.T) {
	srv, c := startServer(t, func() (*Server, error) { return Start(Options{}) })
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() {
		_, _, err := c.KV().Get("k", (&api.QueryOptions{WaitIndex: 99}).WithContext(ctx))
		ended <- err
	}()
	untilWatched(t, srv.Store(), 1)
	cancel()
	if err := <-ended; !errors.Is(err, context.Canceled) {
		t.Errorf("the query ended with %v, want context.Canceled", err)
	}
	untilWatched(t, srv.Store(), 0)
}

func TestRestartKeepsTheState(t *testing.T) {
	store := newStore(t, Options{})
	srv, c := startServer(t, func() (*Server, error) { return Serve(store, "127.0.0.1:0") })
	if _, err := c.KV().Put(&api.KVPair{Key: "k", Value: []byte("v")}, nil); err != nil {
		t.Fatal(err)
	}
	if err := srv.Close(); err != nil {
		t.Fatal(err)
	}
	if _, _, err := c.KV().Get("k", nil); err == nil {
		t.Fatal("the closed server answers")
	}
	_, c = startServer(t, func() (*Server, error) { return Serve(store, srv.Addr()) })
	e, _, err := c.KV().Get("k", nil)
	if err != nil || e == nil || string(e.Value) != "v" {
		t.Errorf("get after the restart = %v, %v", e, err)
	}
}

func TestServeReportsATakenPort(t *testing.T) {
	srv, _ := startServer(t, func() (*Server, error) { return Start(Options{}) })
	if second, err := Serve(srv.Store(), srv.Addr()); err == nil {
		_ = second.Close()
		t.Error("two servers on one port")
	}
}

// untilWatched waits until n reads are blocked.
func untilWatched(t testing.TB, store *Store, n int) {
	t.Helper()
	look, limit := time.Tick(time.Millisecond), time.After(30*time.Second)
	for store.Blocked() != n {
		select {
		case <-look:
		case <-limit:
			t.Fatalf("%d queries are blocked, want %d", store.Blocked(), n)
		}
	}
}
