package survival

import (
	"context"
	"errors"
	"strconv"
	"sync"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// trap is the loss of one reply.
type trap struct {
	proxy  *proxy
	n      int
	how    loss
	struck context.Context // ends with the loss
	strike func()
}

// during counts replies while f runs.
func (tr trap) during(f func()) {
	tr.proxy.lose(tr.n, tr.how, tr.strike)
	defer tr.proxy.lose(0, "", nil)
	f()
}

var sweeps = []struct {
	name string
	how  loss
	pace pace
	play func(*world, trap)
}{
	{"acquire", broken, calm, lostInAcquire},
	{"acquire", muted, brisk, lostInAcquire},
	{"acquire", cutOff, brisk, cutOffInAcquire},
	{"wait", broken, calm, lostInWait},
	{"wait", muted, brisk, lostInWait},
	{"renew", broken, brisk, lostInRenewal},
	{"renew", muted, brisk, lostInRenewal},
	{"release", broken, calm, lostInRelease},
	{"release", muted, brisk, lostInRelease},
	{"release", cutOff, brisk, cutOffInRelease},
}

func (s site) losesReplies(t *testing.T) {
	g := group{t: t}
	defer g.Wait()
	for _, sw := range sweeps {
		if sw.how == cutOff && s.pinned {
			continue // such a lock stays until the server ends the session
		}
		g.run(sw.name+"_"+string(sw.how), func(t *testing.T) { s.sweep(t, sw.how, sw.pace, sw.play) })
	}
}

// sweep loses the first reply, then the second, and so on, until a case ends without
// reaching its reply. Each case starts as soon as the previous one has lost its reply,
// so -run can select a sweep but not one of its numbers.
func (s site) sweep(t *testing.T, how loss, p pace, play func(*world, trap)) {
	g := group{t: t}
	defer g.Wait()
	var from func(n int)
	from = func(n int) {
		g.run(strconv.Itoa(n), func(t *testing.T) {
			struck, cancel := context.WithCancel(t.Context())
			defer cancel()
			strike := sync.OnceFunc(func() {
				cancel()
				from(n + 1)
			})
			s.play(t, p, func(w *world) { play(w, trap{w.proxy, n, how, struck, strike}) })
			if n == 1 && struck.Err() == nil {
				t.Error("no reply was lost")
			}
		})
	}
	from(1)
}

func lostInAcquire(w *world, tr trap) {
	var c *call
	tr.during(func() { c = w.acquire().granted() })
	w.uses(c)
}

func lostInWait(w *world, tr trap) {
	var holder, waiter *call
	tr.during(func() {
		holder, waiter = w.queue()
		must(w.T, holder.release())
		waiter.granted()
	})
	waiter.follows(holder)
	w.uses(waiter)
}

func lostInRenewal(w *world, tr trap) {
	c := w.acquire().granted()
	tr.during(func() {
		// A client may need longer than the lease to give up a muted connection.
		if !c.renewal() && !w.pinned && tr.how == broken {
			w.Error("one broken connection ended the lease")
		}
	})
	w.uses(c)
}

func lostInRelease(w *world, tr trap) {
	c := w.acquire().granted()
	tr.during(func() { w.finish(c) })
	err := c.nth(0, lock.EventReleased, lock.EventLost).Err
	if tr.how == broken && err != nil && !errors.Is(err, lock.ErrUnknownOutcome) {
		w.Errorf("Release = %v, want nil or ErrUnknownOutcome", err)
	}
}

func cutOffInAcquire(w *world, tr trap) {
	var c *call
	tr.during(func() {
		c = w.acquire()
		defer context.AfterFunc(tr.struck, c.cancel)()
		_ = c.result()
	})
	if c.err == nil {
		w.finish(c)
	}
	must(w.T, w.rival().granted().release())
}

func cutOffInRelease(w *world, tr trap) {
	c := w.acquire().granted()
	tr.during(func() { w.finish(c) })
	must(w.T, w.rival().granted().release())
}
