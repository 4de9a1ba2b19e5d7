package zklock_test

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

func TestAcquire_outage(t *testing.T) {
	for _, away := range []time.Duration{5 * time.Second, 11 * time.Second, 13 * time.Second, time.Hour} {
		for _, serverDown := range []bool{false, true} {
			inBubble(t, func(t *testing.T, w world) {
				holder, p := w.acquire(w.process(), "k"), w.process()
				begin, end := p.link.Partition, p.link.Heal
				if serverDown {
					begin, end = w.srv.Stop, func() { must(0, w.srv.Restart()) }
				}
				before := w.begin(p, "k")
				begin()
				during := w.begin(p, "free")
				time.Sleep(away)
				end()
				time.Sleep(3 * time.Second)
				_ = holder.Release(t.Context()) // lost if the server was down for long
				for _, a := range []*attempt{before, during} {
					if !a.granted() {
						t.Fatalf("away %v, server down %v: not granted: %v", away, serverDown, a.err)
					}
					w.release(a.lease)
					w.wantQueue(a.lease.Key(), 0)
				}
			})
		}
	}
}

func TestTryAcquire_outage(t *testing.T) {
	inBubble(t, func(t *testing.T, w world) {
		w.acquire(w.process(), "k")
		p, me := w.process(), lock.WithOwner("me")
		try := func(when string, within time.Duration, unknown bool) {
			began := time.Now()
			_, err := p.TryAcquire(t.Context(), "k", me)
			if err == nil || errors.Is(err, lock.ErrHeld) || errors.Is(err, lock.ErrUnknownOutcome) != unknown || time.Since(began) > within {
				t.Errorf("%s: after %v: %v", when, time.Since(began), err)
			}
		}
		p.link.Partition()
		try("mute server", 6*time.Second, true)
		time.Sleep(time.Minute)
		try("no connection", time.Second, false)
		w.begin(p, "k", me)
		try("beside the owner's waiting call", 0, false)
		p.link.Heal()
		time.Sleep(5 * time.Second)
		if _, err := p.TryAcquire(t.Context(), "k", me); !errors.Is(err, lock.ErrHeld) {
			t.Errorf("after the outage: %v, want ErrHeld", err)
		}
	})
}

func TestContext_muteServer(t *testing.T) {
	inBubble(t, func(t *testing.T, w world) {
		p := w.process()
		lease := w.acquire(p, "k")
		p.link.Partition()
		for _, call := range []func(context.Context) error{
			lease.Release,
			func(ctx context.Context) error { return second(p.Acquire(ctx, "k")) },
		} {
			ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
			began := time.Now()
			if err := call(ctx); !errors.Is(err, lock.ErrUnknownOutcome) || time.Since(began) > 600*time.Millisecond {
				t.Errorf("after %v: %v, want ErrUnknownOutcome", time.Since(began), err)
			}
			cancel()
		}
		p.link.Heal()
		time.Sleep(time.Second)
		w.wantQueue("k", 0)
	})
}

func TestClose_outage(t *testing.T) {
	inBubble(t, func(t *testing.T, w world) {
		p := w.process()
		p.link.Partition()
		waiter := w.begin(p, "k")
		time.Sleep(time.Minute)
		_ = p.Close()
		if _, err := waiter.result(); !errors.Is(err, lock.ErrClosed) {
			t.Errorf("got %v, want ErrClosed", err)
		}
	})
}

func TestWithObserver_lifeOfLeases(t *testing.T) {
	inBubble(t, func(t *testing.T, w world) {
		var seen order
		p := w.process()
		l := lock.Observe(p, lock.ObserverFunc(func(_ context.Context, e lock.Event) { seen.add(string(e.Kind) + ",") }))
		holder := w.acquire(w.process(), "k")
		_, _ = l.TryAcquire(t.Context(), "k")
		w.srv.SetFault(cutOnce(state.OpGetChildren2))
		waiter := w.begin(l, "k", lock.WithOwner("me"))
		w.release(holder)
		outer := must(waiter.result())
		inner := w.acquire(l, "k", lock.WithOwner("me"))
		time.Sleep(sessionTimeout / 2)
		w.release(inner)
		w.deleteQueue(p)
		<-outer.Done()
		synctest.Wait()
		const want = "not acquired, waiting, warning, acquired, acquired, renewed, renewed, released, renewal failed, lost,"
		if seen.String() != want {
			t.Errorf("got  %v\nwant %s", &seen, want)
		}
	})
}

func TestAcquire_timeoutTellsBusyFromOutage(t *testing.T) {
	for name, c := range map[string]struct {
		wait, cutAt time.Duration
		owner       bool // another call of the same owner is ahead
		held        bool
	}{
		"busy":                  {wait: time.Second, held: true},
		"busy for long":         {wait: time.Minute + time.Second, held: true},
		"busy, same owner":      {wait: time.Second, owner: true, held: true},
		"outage from the start": {wait: time.Second, cutAt: -1},
		"outage, same owner":    {wait: time.Second, cutAt: -1, owner: true},
		"outage while asleep":   {wait: 2 * time.Second, cutAt: time.Second},
		"outage for long":       {wait: time.Minute, cutAt: time.Second},
	} {
		inBubble(t, func(t *testing.T, w world) {
			w.acquire(w.process(), "k")
			p, me := w.process(), lock.WithOwner("me")
			if c.cutAt < 0 {
				p.link.Partition()
			} else if c.cutAt > 0 {
				time.AfterFunc(c.cutAt, p.link.Partition)
			}
			if c.owner {
				w.begin(p, "k", me)
			}
			ctx, cancel := context.WithTimeout(t.Context(), c.wait)
			defer cancel()
			if _, err := p.Acquire(ctx, "k", me); !errors.Is(err, context.DeadlineExceeded) || errors.Is(err, lock.ErrHeld) != c.held {
				t.Errorf("%s: %v; want ErrHeld: %v", name, err, c.held)
			}
			p.link.Heal()
		})
	}
}
