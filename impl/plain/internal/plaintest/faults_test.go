package plaintest

import (
	"context"
	"database/sql"
	"errors"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/lockstep-sim/lockstep/impl/embedded/consul"
	zkd "github.com/lockstep-sim/lockstep/impl/embedded/zk"
	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
	"github.com/lockstep-sim/lockstep/impl/plain/inrow"
	"github.com/lockstep-sim/lockstep/impl/plain/onconsul"
	"github.com/lockstep-sim/lockstep/impl/plain/onzookeeper"
)

// holding takes a free lock in the background. The returned function ends the work, and returns Do's error.
func holding(t *testing.T, lock do) (held context.Context, release func() error) {
	t.Helper()
	begun, result := make(chan context.Context), make(chan error, 1)
	working, stop := context.WithCancel(t.Context())
	go func() {
		result <- lock(context.Background(), func(held context.Context, _ int64) error {
			begun <- held
			<-working.Done()
			return nil
		})
	}()
	select {
	case held = <-begun:
	case err := <-result:
		t.Fatalf("Do on a free lock: %v", err)
	}
	return held, func() error {
		stop()
		return <-result
	}
}

func TestDo_deadlineDuringTry(t *testing.T) {
	for file, start := range map[string]func(*testing.T) server{"onredis": embeddedRedis, "intable": embeddedTable} {
		t.Run(file, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				slow := &wire{recording: newRecording(), client: "A"}
				lock := start(t).connect(file, slow)(settings{Key: "job", TTL: ttl, Poll: ttl})
				ctx, cancel := context.WithTimeout(t.Context(), latency*3/2) // the reply is then under way
				defer cancel()
				obey := func(held context.Context, _ int64) error { return held.Err() }
				wantError(t, "Do", lock(ctx, obey), context.DeadlineExceeded)
				wantError(t, "a try afterwards", lock(t.Context(), nothing), nil)
			})
		})
	}
}

// After its queue has been deleted, ZooKeeper gives B's node the name that A's had.
func TestDo_deletedQueue(t *testing.T) {
	test := func(t *testing.T, s server) {
		for _, finder := range []string{"watchdog", "release"} {
			lock := s.connect("onzookeeper", nil)(settings{Key: finder, TTL: ttl})
			heldByA, releaseA := holding(t, lock)
			must(t, s.remove(finder))
			must(t, s.removeQueue(finder))
			_, releaseB := holding(t, lock)
			if finder == "watchdog" {
				select {
				case <-heldByA.Done():
				case <-time.After(patience):
					t.Error("A works on beside B")
				}
			}
			wantError(t, "A's Do", releaseA(), onzookeeper.ErrLost)
			wantError(t, "a try during B's work", lock(t.Context(), nothing), onzookeeper.ErrHeld)
			wantError(t, "B's Do", releaseB(), nil)
		}
	}
	t.Run("embedded", func(t *testing.T) { synctest.Test(t, func(t *testing.T) { test(t, embeddedZooKeeper(t)) }) })
	t.Run("real", func(t *testing.T) { test(t, realZooKeeper(t)) })
}

func TestDo_blockingQueryFails(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := consul.NewStore(consul.Options{MinTTL: time.Second})
		defer store.Close()
		proxy := &noBlockingQueries{next: consul.Transport(store)}
		lock := consulServer(t, "in-memory", proxy).connect("onconsul", nil)(settings{Key: "job", TTL: ttl, Wait: 3 * sec})
		_, release := holding(t, lock)
		wantError(t, "the waiter's Do", lock(t.Context(), nothing), onconsul.ErrHeld)
		if n := proxy.refused.Load(); n != 3 {
			t.Errorf("%d blocking queries in 3 s, want one a second", n)
		}
		must(t, release())
	})
}

type noBlockingQueries struct {
	next    http.RoundTripper
	refused atomic.Int64
}

func (p *noBlockingQueries) RoundTrip(r *http.Request) (*http.Response, error) {
	if !r.URL.Query().Has("index") {
		return p.next.RoundTrip(r)
	}
	p.refused.Add(1)
	time.Sleep(latency) // in virtual time
	return nil, errors.New("refused")
}

// Without an UPDATE policy, FOR UPDATE returns no row, and so locks none.
func TestDo_rowSecurity(t *testing.T) {
	t.Parallel()
	admin, _ := rowServer(t)
	admin.SetMaxOpenConns(1) // so that SET ROLE lasts
	_, err := admin.Exec(`CREATE USER app; GRANT ALL ON lockstep_rows TO app;
		ALTER TABLE lockstep_rows ENABLE ROW LEVEL SECURITY;
		CREATE POLICY reads ON lockstep_rows FOR SELECT USING (true);
		CREATE POLICY inserts ON lockstep_rows FOR INSERT WITH CHECK (true);
		SET ROLE app`)
	must(t, err)
	err = inrow.Lock{DB: admin, Key: "job"}.Do(t.Context(), func(context.Context) error {
		t.Error("the work has begun without a locked row")
		return nil
	})
	wantError(t, "Do", err, sql.ErrNoRows)
}

// The waiter's server answers its pings and reads, but no check reaches the leader.
func TestDo_waiterCannotReachLeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := zkd.InMemory(zkd.Options{})
		t.Cleanup(func() { closeZooKeeper(s) })
		lock := zooKeeperServer(t, "127.0.0.1:0", s.Dial).connect("onzookeeper", nil)(settings{Key: "job", TTL: ttl, Wait: patience})
		_, release := holding(t, lock)
		holder := s.Machine().Ephemerals()[0].Owner
		s.SetFault(func(session int64, r state.Request) zkd.Action {
			if session != holder && r.Op == state.OpSync {
				return zkd.CutBefore
			}
			return zkd.Pass
		})
		time.AfterFunc(ttl*3/4, func() { wantError(t, "the holder's Do", release(), nil) })
		err := lock(t.Context(), func(context.Context, int64) error {
			t.Error("the waiter works, although its session may be about to end")
			return nil
		})
		wantError(t, "the waiter's Do", err, onzookeeper.ErrLost)
		time.Sleep(ttl)
	})
}

// The list that shows our turn arrives only after the watchdog has given up.
func TestDo_lateListOnZooKeeper(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := zkd.InMemory(zkd.Options{})
		t.Cleanup(func() { closeZooKeeper(s) })
		lock := zooKeeperServer(t, "127.0.0.1:0", s.Dial).connect("onzookeeper", nil)(settings{Key: "job", TTL: ttl})
		s.SetFault(func(_ int64, r state.Request) zkd.Action {
			if r.Op == state.OpGetChildren2 {
				time.Sleep(ttl * 3 / 5)
			}
			return zkd.Pass
		})
		err := lock(t.Context(), func(context.Context, int64) error {
			t.Error("the work has begun after the deadline")
			return nil
		})
		wantError(t, "Do", err, onzookeeper.ErrLost)
	})
}

func TestDo_missingParentOnZooKeeper(t *testing.T) {
	test := func(t *testing.T, s server) {
		err := s.connect("onzookeeper", nil)(settings{Key: "orders/lock", TTL: ttl})(t.Context(), nothing)
		if !errors.Is(err, zk.ErrNoNode) || !strings.Contains(err.Error(), " /locks/orders: ") {
			t.Errorf("Do = %v, want ErrNoNode with the path of the parent", err)
		}
	}
	t.Run("embedded", func(t *testing.T) { synctest.Test(t, func(t *testing.T) { test(t, embeddedZooKeeper(t)) }) })
	t.Run("real", func(t *testing.T) { test(t, realZooKeeper(t)) })
}
