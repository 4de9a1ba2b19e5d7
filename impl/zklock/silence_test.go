package zklock_test

import (
	"context"
	"encoding/binary"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk"
	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// lines gives each connection of a client its own link, so that one can go silent.
type lines struct {
	srv    *zk.Server
	latest atomic.Pointer[zk.Link]
	dials  atomic.Int32
}

func (l *lines) dial(network, address string, timeout time.Duration) (net.Conn, error) {
	link := l.srv.NewLink()
	l.latest.Store(link)
	l.dials.Add(1)
	return link.Dial(network, address, timeout)
}

// The connection goes silent at every phase of the client's pings and the lock's renewals.
func TestLease_oneSilentConnection(t *testing.T) {
	for _, ensemble := range []bool{false, true} {
		for _, timeout := range []time.Duration{4 * time.Second, 10 * time.Second, 40 * time.Second} {
			inBubble(t, func(t *testing.T, w world) {
				if ensemble {
					w.follower(time.Second)
				}
				l := &lines{srv: w.srv}
				conn := must(zkconn.Dial(t.Context(), zkconn.Config{Servers: []string{"127.0.0.1"}, SessionTimeout: timeout, Dialer: l.dial}))
				defer conn.Close()
				m := must(zklock.New(conn, zklock.Config{}))
				defer m.Close()
				step := timeout / 13
				for idle := timeout; idle < timeout*4/3; idle += step {
					for held := time.Duration(0); held < timeout*2/3; held += step {
						time.Sleep(idle)
						lease, dials := w.acquire(m, "k"), l.dials.Load()
						time.Sleep(held)
						l.latest.Load().Partition()
						time.Sleep(2 * timeout)
						if err := lease.Err(); err != nil || l.dials.Load() != dials+1 {
							t.Fatalf("ensemble %v, timeout %v, idle for %v, held for %v: %v after %d new connections",
								ensemble, timeout, idle, held, err, l.dials.Load()-dials)
						}
						w.release(lease)
					}
				}
			})
		}
	}
}

// The first connection goes silent with the first renewal.
func TestLease_oneSilentConnectionToRealServer(t *testing.T) {
	realserver.Slow(t)
	t.Parallel()
	var struck atomic.Bool
	dial := func(network, address string, timeout time.Duration) (net.Conn, error) {
		server, err := net.DialTimeout(network, address, timeout)
		if err != nil {
			return nil, err
		}
		var silent atomic.Bool
		return proxy(server, func(frame []byte, first bool) bool {
			if !first && state.Op(binary.BigEndian.Uint32(frame[8:])) == state.OpSync && !struck.Swap(true) {
				silent.Store(true)
			}
			return !silent.Load()
		}, func([]byte, bool) bool { return !silent.Load() }), nil
	}
	conn := must(zkconn.Dial(t.Context(), zkconn.Config{
		Servers: []string{realserver.ZooKeeper(t).Addr()}, SessionTimeout: 15 * time.Second, DialTimeout: limit, Dialer: dial,
	}))
	defer conn.Close()
	m := must(zklock.New(conn, zklock.Config{}))
	defer m.Close()
	renewed, setRenewed := context.WithCancel(t.Context())
	defer setRenewed()
	lease := backend{}.acquire(t, lock.Observe(m, lock.ObserverFunc(func(_ context.Context, e lock.Event) {
		if e.Kind == lock.EventRenewed {
			setRenewed()
		}
	})), "k")
	select {
	case <-renewed.Done():
	case <-lease.Done():
	}
	if err := lease.Release(t.Context()); err != nil || !struck.Load() {
		t.Errorf("Release: %v; the connection went silent: %v", err, struck.Load())
	}
}
