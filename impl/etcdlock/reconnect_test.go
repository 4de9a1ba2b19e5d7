package etcdlock_test

import (
	"context"
	"crypto/tls"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"

	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// mutedConn drops what is written to it once it is muted.
type mutedConn struct {
	net.Conn
	muted atomic.Bool
}

func (c *mutedConn) Write(p []byte) (int, error) {
	if c.muted.Load() {
		return len(p), nil
	}
	return c.Conn.Write(p)
}

func TestNewClient_silentConnection(t *testing.T) {
	realserver.Slow(t)
	t.Parallel()
	w := newRealTimeWorld(t)
	var latest atomic.Pointer[mutedConn]
	client, err := etcdlock.NewClient(clientv3.Config{
		Endpoints: []string{w.server.Endpoint()}, Logger: zap.NewNop(),
		DialOptions: []grpc.DialOption{grpc.WithContextDialer(func(ctx context.Context, addr string) (net.Conn, error) {
			conn, err := new(net.Dialer).DialContext(ctx, "tcp", addr)
			if err != nil {
				return nil, err
			}
			latest.Store(&mutedConn{Conn: conn})
			return latest.Load(), nil
		})},
	})
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	l, err := etcdlock.New(client, etcdlock.Config{})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	rival := w.acquire(w.locker(etcdlock.Config{TTL: time.Minute}), "other")
	seen, observer := observe(lock.EventRenewed, lock.EventLost)
	lease := w.acquire(l, "k", observer)
	waiter := w.enqueue(t.Context(), l, "other")

	latest.Load().muted.Store(true)
	w.release(rival)
	if e := await(t, "a renewal", seen); e.Kind != lock.EventRenewed {
		t.Fatalf("the lease ended: %v", e.Err)
	}
	if got := await(t, "the waiter's grant", waiter); got.err != nil {
		t.Error(got.err)
	}
	w.release(lease)
}

func TestNewClient_tls(t *testing.T) {
	t.Parallel()
	host := strings.TrimPrefix(newRealTimeWorld(t).server.Endpoint(), "http://")
	for _, c := range []struct {
		scheme string
		tls    *tls.Config
		secure bool
	}{{"", nil, false}, {"", &tls.Config{}, true}, {"https://", nil, true}, {"http://", &tls.Config{}, false}} {
		client, err := etcdlock.NewClient(clientv3.Config{Endpoints: []string{c.scheme + host}, TLS: c.tls, Logger: zap.NewNop()})
		if err != nil {
			t.Fatal(err)
		}
		// The server has no TLS.
		_, err = etcdlock.NewStore(client).Grant(t.Context(), 1, time.Minute)
		if c.secure && (err == nil || !strings.Contains(err.Error(), "handshake")) || !c.secure && err != nil {
			t.Errorf("scheme %q, TLS set %v: Grant = %v", c.scheme, c.tls != nil, err)
		}
		client.Close()
	}
}
