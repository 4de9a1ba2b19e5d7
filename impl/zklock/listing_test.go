package zklock_test

import (
	"encoding/binary"
	"errors"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// detoured returns a mutex that has used the key k before. From then on each of its creates takes
// the detour, which decides when to deliver it.
func (w world) detoured(detour func(deliver func())) *zklock.Mutex {
	var ready atomic.Bool
	conn := must(zkconn.Dial(w.Context(), zkconn.Config{
		Servers: []string{"127.0.0.1"}, SessionTimeout: sessionTimeout,
		Dialer: func(network, address string, timeout time.Duration) (net.Conn, error) {
			server, err := w.srv.Dial(network, address, timeout)
			if err != nil {
				return nil, err
			}
			return proxy(server, func(frame []byte, _ bool) bool {
				if !ready.Load() || state.Op(binary.BigEndian.Uint32(frame[8:])) != state.OpCreate {
					return true
				}
				detour(func() { _, _ = server.Write(frame) })
				return false
			}, func([]byte, bool) bool { return true }), nil
		},
	}))
	w.Cleanup(conn.Close)
	m := must(zklock.New(conn, zklock.Config{}))
	w.Cleanup(func() { _ = m.Close() })
	w.release(w.acquire(m, "k"))
	ready.Store(true)
	return m
}

// The listing is sent without waiting for the create. If it overtakes the create, it shows an
// empty queue, although a rival gets there first.
func TestAcquire_listingOvertakesCreate(t *testing.T) {
	inBubble(t, func(t *testing.T, w world) {
		rival := w.process()
		m := w.detoured(func(deliver func()) { time.AfterFunc(100*time.Millisecond, deliver) })
		var a *attempt
		if got := w.requests(func() { a = w.begin(m, "k") }); got[state.OpGetChildren2] != 1 || got[state.OpCreate] != 0 {
			t.Fatalf("requests before the create arrives: %v, want the listing", got)
		}
		lease := w.acquire(rival, "k")
		time.Sleep(time.Second)
		if a.granted() {
			t.Fatal("two holders")
		}
		w.release(lease)
		w.release(must(a.result()))
	})
}

func TestAcquire_nodeDeletedBeforeListing(t *testing.T) {
	inBubble(t, func(t *testing.T, w world) {
		admin := w.process()
		m := w.detoured(func(deliver func()) {
			deliver()
			letOthersRun()
			w.deleteQueue(admin)
		})
		if _, err := m.Acquire(t.Context(), "k"); !errors.Is(err, lock.ErrLost) {
			t.Errorf("Acquire = %v, want ErrLost", err)
		}
	})
}

// The lease counts from before the create, unless that would cost much of it.
func TestAcquire_slowCreate(t *testing.T) {
	for delay, want := range map[time.Duration]time.Duration{
		100 * time.Millisecond: sessionTimeout - 100*time.Millisecond,
		2 * time.Second:        sessionTimeout,
	} {
		inBubble(t, func(t *testing.T, w world) {
			m := w.detoured(func(deliver func()) {
				time.Sleep(delay)
				deliver()
			})
			if left := time.Until(w.acquire(m, "k").Deadline()); left != want {
				t.Errorf("after a create of %v the lease has %v left, want %v", delay, left, want)
			}
		})
	}
}
