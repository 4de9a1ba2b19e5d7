package etcdlock_test

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/internal/dev/etcdcluster"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

func TestCluster(t *testing.T) {
	realserver.Slow(t) // not parallel: three members need the processor
	cluster, err := etcdcluster.Start(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = cluster.Close() })
	on := func(t *testing.T) *world {
		w := &world{t: t, newClient: cluster.NewClient}
		w.client = w.connect()
		return w
	}
	t.Run("conformance", func(t *testing.T) { testClusterConformance(t, cluster) })
	t.Run("otherCluster", func(t *testing.T) { testOtherCluster(on(t), cluster) })
	t.Run("fullDatabase", func(t *testing.T) { testFullDatabase(on(t)) })
	t.Run("writeCrossesQuota", func(t *testing.T) { testWriteCrossesQuota(on(t)) })
	t.Run("oddKeys", func(t *testing.T) { testOddKeys(on(t)) })
	t.Run("followerCutOff", func(t *testing.T) { testFollowerCutOff(on(t), cluster) })
}

func testOtherCluster(w *world, cluster *etcdcluster.Cluster) {
	stranger := newRealTimeWorld(w.t).server.Endpoint()
	ping := func(endpoints ...string) (pinged, tried error) {
		client, err := clientv3.New(clientv3.Config{Endpoints: endpoints, Logger: zap.NewNop()})
		if err != nil {
			w.t.Fatal(err)
		}
		defer client.Close()
		l, err := etcdlock.New(client, etcdlock.Config{})
		if err != nil {
			w.t.Fatal(err)
		}
		defer l.Close()
		pinged = l.Ping(w.t.Context())
		_, tried = l.TryAcquire(w.t.Context(), "mixed")
		return pinged, tried
	}
	if err := errors.Join(ping(cluster.Endpoints()...)); err != nil {
		w.t.Errorf("members of one cluster: %v", err)
	}
	// On a stalled machine a member answers too late to be judged.
	w.eventually("endpoints of two clusters are refused", func() bool {
		pinged, tried := ping(cluster.Endpoints()[0], stranger)
		return errors.Is(pinged, lock.ErrUnsafeServer) && errors.Is(tried, lock.ErrUnsafeServer)
	})
}

func TestAcquire_otherClusterWasDownDuringTheCheck(t *testing.T) {
	realserver.Slow(t)
	own, stranger := newRealTimeWorld(t).server, newRealTimeWorld(t).server
	if err := stranger.Stop(); err != nil {
		t.Fatal(err)
	}
	client, err := clientv3.New(clientv3.Config{Endpoints: []string{own.Endpoint(), stranger.Endpoint()}, Logger: zap.NewNop()})
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	l, err := etcdlock.New(client, etcdlock.Config{TTL: time.Minute})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	if err := errors.Join(l.Ping(t.Context()), stranger.Restart(t.Context()), own.Stop()); err != nil {
		t.Fatal(err)
	}
	if _, err := l.Acquire(t.Context(), "k"); !errors.Is(err, lock.ErrUnsafeServer) {
		t.Errorf("Acquire = %v, want ErrUnsafeServer", err)
	}
}

func TestAcquire_clusterWasReplaced(t *testing.T) {
	realserver.Slow(t)
	old, successor := newRealTimeWorld(t), newRealTimeWorld(t)
	l, err := etcdlock.New(old.client, etcdlock.Config{TTL: time.Minute})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	if err := errors.Join(l.Ping(t.Context()), old.server.Stop()); err != nil {
		t.Fatal(err)
	}
	old.client.SetEndpoints(successor.server.Endpoint())
	_, err = l.Acquire(t.Context(), "k")
	if !errors.Is(err, lock.ErrUnsafeServer) || !strings.HasSuffix(err.Error(), "open the locker again") {
		t.Errorf("Acquire = %v, want ErrUnsafeServer and the advice to open the locker again", err)
	}
}

// The member that is cut off would keep each request until its timeout.
func testFollowerCutOff(w *world, cluster *etcdcluster.Cluster) {
	t := w.t
	wire := newWire()
	cfg := etcdlock.Config{TTL: time.Minute, RequestTimeout: 20 * time.Second}
	a, b := w.locker(cfg, wire.options()...), w.locker(cfg)
	held := w.acquire(a, "held")
	waiter := w.enqueue(t.Context(), b, "held")
	heal, err := cluster.CutOffFollower(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer heal()
	var declined atomic.Int32
	wire.onSend(func(ctx context.Context, _ string, send func(context.Context) error) error {
		err := send(ctx)
		if errors.Is(rpctypes.Error(err), rpctypes.ErrNoLeader) {
			declined.Add(1)
		}
		return err
	})
	ctx, cancel := context.WithTimeout(t.Context(), cfg.RequestTimeout)
	defer cancel()
	for range 6 {
		lease, err := a.TryAcquire(ctx, "cut")
		if err != nil {
			t.Fatal(err)
		}
		if err := errors.Join(etcdlock.GuardedPut(ctx, lease, "data", "x"), lease.Release(ctx), held.Renew(ctx), a.Ping(ctx)); err != nil {
			t.Fatal(err)
		}
	}
	if declined.Load() == 0 {
		t.Error("the member that is cut off has declined no request")
	}
	w.release(held)
	if got := await(t, "the waiter's grant", waiter); got.err != nil {
		t.Error(got.err)
	}
}
