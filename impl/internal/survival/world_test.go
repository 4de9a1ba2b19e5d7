package survival

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// site is a backend with a client that no fault touches. That client plays the
// rival and the operator in all cases.
type site struct {
	backend
	direct client
}

// world is one case: a key, and a client that suffers the faults of its own proxy.
type world struct {
	*testing.T
	site
	key    string
	proxy  *proxy
	victim client
}

// connecting keeps hundreds of cases from starting in the same instant.
var connecting = make(chan struct{}, 4)

func (b backend) connect(t *testing.T, hosts string, p pace) client {
	t.Helper()
	connecting <- struct{}{}
	defer func() { <-connecting }()
	c, err := b.open(t.Context(), hosts, p)
	if errors.Is(err, context.DeadlineExceeded) { // a busy machine
		c, err = b.open(t.Context(), hosts, p)
	}
	must(t, err)
	return closeLater(t, c)
}

// play runs a case, and then checks that it has left nothing behind. The victim is
// still open for that check, because the end of its session would hide leftovers.
func (s site) play(t *testing.T, p pace, f func(*world)) {
	w := &world{T: t, site: s, key: rand.Text(), proxy: newProxy(t, s.servers)}
	w.victim = s.connect(t, w.proxy.hosts(), p)
	defer w.proxy.heal()
	f(w)
	w.proxy.heal()
	eventually(t, w.vacant)
	must(t, w.rival().granted().release())
	eventually(t, w.tidy)
	_ = w.close() // it may meet a dead connection
	eventually(t, func() error {
		if n := len(w.proxy.sources()); n > 0 {
			return fmt.Errorf("%d connections are open after Close", n)
		}
		return nil
	})
}

func (w *world) acquire() *call { return acquire(w.T, w.victim, w.key) }
func (w *world) rival() *call   { return acquire(w.T, w.direct, w.key) }
func (w *world) close() error   { return await(w.T, "Close", begin(w.victim.Close)) }

func (w *world) try(l lock.Locker) error {
	w.Helper()
	return await(w.T, "TryAcquire", begin(func() error {
		lease, err := l.TryAcquire(w.Context(), w.key)
		if err == nil {
			_ = lease.Release(w.Context()) // play finds a lock that stays
		}
		return err
	}))
}

func (w *world) holders() []lock.Holder {
	w.Helper()
	state, err := w.direct.Inspect(w.Context(), w.key)
	must(w.T, err)
	return state.Holders
}

// vacant returns an error if the server knows a holder or a waiter.
func (w *world) vacant() error {
	state, err := w.direct.Inspect(w.Context(), w.key)
	if len(state.Holders)+len(state.Waiters) > 0 {
		return fmt.Errorf("left behind: %+v", state)
	}
	return err
}

// tidy returns an error if the server stores more for the key than is documented.
func (w *world) tidy() error {
	if w.litter == nil {
		return w.vacant()
	}
	n, err := w.litter(w)
	if n > 0 {
		return fmt.Errorf("%d stored items were left behind", n)
	}
	return err
}

// excludes checks that nobody else gets the lock while c's lease lasts.
func (w *world) excludes(c *call) {
	w.Helper()
	if err := w.try(w.direct); c.lease.Err() == nil {
		wantErr(w.T, "TryAcquire beside a holder", err, lock.ErrHeld)
	}
}

// uses checks that the victim's lease is real, and releases it.
func (w *world) uses(c *call) {
	w.Helper()
	w.excludes(c)
	w.finish(c)
}

// finish releases the victim's lease after a fault, when its connection may be dead.
// A Release that reports success must have freed the lock.
func (w *world) finish(c *call) {
	w.Helper()
	if err := c.release(); err != nil {
		w.Log(err)
		return
	}
	for _, h := range w.holders() {
		// A Redlock succeeds with a majority.
		if h.Owner == c.lease.Owner() && len(w.servers) == 1 {
			w.Errorf("after a successful Release the server has %+v", h)
		}
	}
}

// noticesSilence is the documented time in which a holder notices that it is cut off.
func (b backend) noticesSilence(p pace) time.Duration {
	if b.pinned {
		return checkEvery + p.timeout
	}
	return p.ttl
}

// renewsEvery is the documented time between renewals, which notice a deleted lock.
func (b backend) renewsEvery(p pace) time.Duration {
	if b.pinned {
		return checkEvery
	}
	return p.ttl / 3
}
