package redislock_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// radio is a client whose subscriber connections can have faults.
type radio struct {
	singleClient
	subscriber *redis.Client
	wire       *wire
	dials      atomic.Int32
	hung       atomic.Int32 // connections up to this number receive only the handshake
	refusing   atomic.Bool  // no connection can be made
	flapping   atomic.Bool  // a connection breaks after its first confirmation
}

func (s *store) radio() (*redislock.Mutex, *radio) {
	r := &radio{}
	r.singleClient, r.wire = s.client()
	o := s.options()
	dial := o.Dialer
	o.Dialer = func(ctx context.Context, network, addr string) (net.Conn, error) {
		n := r.dials.Add(1)
		if r.refusing.Load() || n > 200 { // a spinning client would stop virtual time
			return nil, errReset
		}
		conn, err := dial(ctx, network, addr)
		if err != nil {
			return nil, err
		}
		return &radioConn{buffered(conn), r, n}, nil
	}
	r.subscriber = redis.NewClient(o)
	s.t.Cleanup(func() { _ = r.subscriber.Close() })
	m, _ := redislock.New(r, redislock.Config{})
	s.t.Cleanup(func() { _ = m.Close() })
	return m, r
}

func (r *radio) Subscribe(ctx context.Context, channels ...string) *redis.PubSub {
	return r.subscriber.Subscribe(ctx, channels...)
}

// buffered gives a connection a receive buffer, as TCP has. Without one, miniredis holds
// a mutex until a pausing subscriber reads, and waiting for a mutex stops virtual time.
func buffered(conn net.Conn) net.Conn {
	near, far := net.Pipe()
	received := make(chan []byte, 100)
	go func() {
		defer conn.Close()
		_, _ = io.Copy(conn, far)
	}()
	go func() {
		defer close(received)
		p := make([]byte, 4096)
		for n, err := conn.Read(p); err == nil; n, err = conn.Read(p) {
			received <- bytes.Clone(p[:n])
		}
	}()
	go func() {
		defer far.Close()
		for p := range received {
			_, _ = far.Write(p)
		}
	}()
	return near
}

type radioConn struct {
	net.Conn
	radio  *radio
	number int32
}

func (c *radioConn) Read(p []byte) (int, error) {
	for {
		n, err := c.Conn.Read(p)
		if c.radio.flapping.Load() && bytes.Contains(p[:n], []byte("subscribe")) {
			_ = c.Close()
		}
		if err != nil || c.number > c.radio.hung.Load() || !bytes.Contains(p[:n], []byte(":released")) {
			return n, err
		}
	}
}

// bystander makes m wait for another key until it is closed.
func (s *store) bystander(m lock.Locker) {
	s.admin.Set(s.t.Context(), "other", "holder", 0)
	go func() { _, _ = m.Acquire(s.t.Context(), "other") }()
	synctest.Wait()
}

func TestAcquire_subscriptionHangs(t *testing.T) {
	for _, shared := range []bool{false, true} {
		inVirtualTime(t, func(t *testing.T, s *store) {
			other, _ := s.mutex(redislock.Config{})
			m, r := s.radio()
			if shared {
				s.bystander(m)
			}
			lease := acquire(t, other)
			deaf, deputy := s.joinLine(t.Context(), m), s.joinLine(t.Context(), other)
			r.hung.Store(1)
			release(t, lease)
			lease = deputy.granted(t)
			<-time.After(20 * time.Second) // at its next poll the waiter learns of the missed call
			release(t, handOver(t, lease, deaf))
			if n := r.dials.Load(); n != 2 {
				t.Errorf("shared %v: %d connections, want 2", shared, n)
			}
		})
	}
}

// Nobody announces an expiry, so the silence proves nothing about the connection.
func TestAcquire_expiryLeavesOtherWaitersAlone(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, s *store) {
		m, r := s.radio()
		s.bystander(m)
		s.admin.Set(t.Context(), key, "dead", time.Second)
		waiting := s.joinLine(t.Context(), m)
		r.wire.forget()
		waiting.granted(t)
		<-time.After(5 * time.Second)
		if sent := r.wire.requests(); len(sent) != 1 || r.dials.Load() != 1 {
			t.Errorf("sent %v and made %d connections, want one SET and one connection", sent, r.dials.Load())
		}
	})
}

func TestAcquire_brokenSubscriptionDoesNotSpin(t *testing.T) {
	for _, fault := range []string{"refusing", "flapping", "hanging"} {
		t.Run(fault, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T, s *store) {
				m, r := s.radio()
				r.refusing.Store(fault == "refusing")
				r.flapping.Store(fault == "flapping")
				if fault == "hanging" {
					r.hung.Store(1000)
				}
				lease, waiting := acquire(t, m), start(t.Context(), m)
				<-time.After(10 * time.Second)
				if dials, sent := r.dials.Load(), len(r.wire.requests()); dials > 60 || sent > 100 {
					t.Errorf("%d connections and %d requests in 10s", dials, sent)
				}
				released := time.Now()
				release(t, lease)
				release(t, waiting.granted(t))
				if late := time.Since(released); late > 1100*time.Millisecond {
					t.Errorf("granted %v after the release", late)
				}
				<-time.After(time.Minute) // go-redis gives up connecting
			})
		})
	}
}

// The embedded server's connections have no buffer.
func TestAcquire_manyKeysAtOnce(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, s *store) {
		m, _ := s.mutex(redislock.Config{})
		handOverMany(t, m, 50)
	})
}

// handOverMany hands n locks over to waiters that all wait at the same time.
func handOverMany(t *testing.T, l lock.Locker, n int) {
	t.Helper()
	waiters := map[lock.Lease]*acquisition{}
	for i := range n {
		waiters[startOn(t.Context(), l, fmt.Sprint("key", i)).granted(t)] = nil
	}
	for lease := range waiters {
		waiters[lease] = startOn(t.Context(), l, lease.Key())
	}
	synctest.Wait()
	for lease, next := range waiters {
		release(t, handOver(t, lease, next))
	}
}

func TestAcquire_someChannelsAreForbidden(t *testing.T) {
	onRealServer(t, func(t *testing.T, s *store, server *realserver.RedisServer) {
		server.Do(t, "ACL", "SETUSER", "default", "resetchannels", "&{0:*")
		m, _ := s.mutex(redislock.Config{TTL: long, RequestTimeout: patience})
		defer m.Close()
		var warned [20]warnings
		name := func(i int) string { return fmt.Sprint(i%2, ":", i) }
		for i := range warned {
			s.admin.Set(t.Context(), name(i), "holder", 0)
		}
		for i := range warned {
			startOn(t.Context(), m, name(i), lock.WithObserver(&warned[i]))
		}
		for i := 0; i < len(warned); i += 2 {
			eventually(t, "one subscribes and one is warned", func() bool { return s.subscribers(name(i)) == 1 && warned[i+1].text() != "" })
			if text := warned[i].text(); text != "" {
				t.Errorf("warning for a permitted channel: %s", text)
			}
		}
	})
}

func (all nodes) ring() *redis.Ring {
	addrs, stores := map[string]string{}, map[string]*store{}
	for i, s := range all {
		name := fmt.Sprint("shard", i)
		addrs[name], stores[name] = name, s
	}
	ring := redis.NewRing(&redis.RingOptions{Addrs: addrs, NewClient: func(o *redis.Options) *redis.Client {
		return redis.NewClient(stores[o.Addr].options())
	}})
	all[0].t.Cleanup(func() { _ = ring.Close() })
	return ring
}

func TestAcquire_ring(t *testing.T) {
	fiveInVirtualTime(t, func(t *testing.T, all nodes) {
		for _, rdb := range []redislock.Client{all.ring(), struct{ ringClient }{all.ring()}} {
			m, _ := redislock.New(rdb, redislock.Config{Fencing: true, Accept: lock.RiskSeveralServers})
			for range 2 { // the second round's subscriptions linger
				handOverMany(t, m, 8)
			}
			_ = m.Close()
			synctest.Wait()
			for _, s := range all {
				if left := s.admin.PubSubChannels(t.Context(), "*").Val(); len(left) > 0 {
					t.Errorf("%T: still subscribed to %v after Close", rdb, left)
				}
			}
		}
	})
}

// closingRing is closed just before it subscribes.
type closingRing struct{ ringClient }

func (r closingRing) Subscribe(ctx context.Context, channels ...string) *redis.PubSub {
	_ = r.Close()
	return r.ringClient.Subscribe(ctx, channels...)
}

func TestAcquire_ringIsClosed(t *testing.T) {
	fiveInVirtualTime(t, func(t *testing.T, all nodes) {
		m, _ := redislock.New(closingRing{all.ring()}, redislock.Config{NoRenew: true, Accept: lock.RiskSeveralServers})
		acquire(t, m)
		if _, err := m.Acquire(t.Context(), key); !errors.Is(err, redis.ErrClosed) {
			t.Errorf("Acquire = %v, want the client's ErrClosed", err)
		}
	})
}
