//go:build unix

package zklock_test

import (
	"context"
	"encoding/binary"
	"io"
	"log"
	"net"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
	"github.com/lockstep-sim/lockstep/impl/plain/onzookeeper"
)

// plainHolderLosesFollower kills the only member that the plain lock's holder can reach, just after
// it has answered a check. The leader never hears of that check, so it counts from an earlier request.
func (e ensemble) plainHolderLosesFollower(t *testing.T) {
	roles := e.roles(t)
	lockOn := func(m *member, dial zk.Dialer) onzookeeper.Lock {
		connect := func(timeout time.Duration) (*zk.Conn, error) {
			conn, _, err := zk.Connect([]string{m.addr}, timeout, zk.WithDialer(dial), zk.WithLogger(log.New(io.Discard, "", 0)))
			return conn, err
		}
		return onzookeeper.Lock{Connect: connect, Key: "/plain", TTL: 30 * time.Second, Wait: patience}
	}
	checked, answered := context.WithTimeout(t.Context(), patience)
	defer answered()
	a, b := lockOn(roles["follower"], afterGet(answered)), lockOn(roles["leader"], net.DialTimeout)
	// On a cold server, A's first requests are so slow that the leader hears of a ping just before the check.
	check(t, lockOn(roles["follower"], net.DialTimeout).Do(t.Context(), func(context.Context, int64) error { return nil }))
	err := a.Do(t.Context(), func(heldByA context.Context, _ int64) error {
		<-checked.Done()
		roles["follower"].fail(t, syscall.SIGKILL)
		check(t, b.Do(t.Context(), func(context.Context, int64) error {
			if heldByA.Err() == nil {
				t.Error("B has the lock while A still works")
			}
			return nil
		}))
		return nil
	})
	if err != onzookeeper.ErrLost {
		t.Errorf("A's Do = %v, want ErrLost", err)
	}
}

// afterGet returns a dialer that calls answered when the server has replied to a Get.
func afterGet(answered func()) zk.Dialer {
	return func(network, address string, timeout time.Duration) (net.Conn, error) {
		server, err := net.DialTimeout(network, address, timeout)
		if err != nil {
			return nil, err
		}
		var get atomic.Uint32 // the request's number
		return proxy(server, func(frame []byte, first bool) bool {
			if !first && state.Op(binary.BigEndian.Uint32(frame[8:])) == state.OpGetData {
				get.Store(binary.BigEndian.Uint32(frame[4:]))
			}
			return true
		}, func(frame []byte, first bool) bool {
			if !first && binary.BigEndian.Uint32(frame[4:]) == get.Load() {
				answered()
			}
			return true
		}), nil
	}
}
