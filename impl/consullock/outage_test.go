package consullock

import (
	"context"
	"errors"
	"net/http"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

func TestAcquire_longOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := newStore(t)
		a := newProcess(t, store, Config{})
		a.net.inject(fault{kind: take, after: func(context.Context) error {
			a.net.setDown(true)
			return errCut
		}})
		got := acquired(t, a, "k")
		time.Sleep(ttl + 5*time.Second)
		a.net.setDown(false)
		for d := range got {
			if d >= 2*ttl {
				t.Errorf("granted after %v: it waited for its own abandoned session", d)
			}
		}
	})
}

func TestTryAcquire_heldOrOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := newStore(t)
		a, b := newProcess(t, store, Config{}), newProcess(t, store, Config{})
		mustAcquire(t, a, "k")
		for _, down := range []bool{false, true} {
			b.net.setDown(down)
			if _, err := b.TryAcquire(background, "k"); err == nil || errors.Is(err, lock.ErrHeld) == down {
				t.Errorf("down %v: %v", down, err)
			}
		}
	})
}

func TestTryAcquire_overtakenCleanUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := newStore(t)
		a := newProcess(t, store, Config{})
		other := mustAcquire(t, a, "other") // keeps the session alive
		late, arrived := make(chan struct{}), make(chan int)
		a.net.inject(fault{kind: take, late: late, arrived: arrived})
		if _, err := a.TryAcquire(background, "k"); !errors.Is(err, lock.ErrUnknownOutcome) {
			t.Errorf("TryAcquire = %v, want ErrUnknownOutcome", err)
		}
		close(late)
		if status := <-arrived; status != http.StatusOK {
			t.Errorf("the late request got %d", status)
		}
		nextRenewal()
		if e := keyAt(t, store, "k"); e != nil {
			t.Errorf("the key stays: %+v", e)
		}
		mustRelease(t, other)
	})
}

func TestRelease_contextEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := newStore(t)
		a := newProcess(t, store, Config{})
		lease := mustAcquire(t, a, "k")
		a.net.inject(fault{kind: free, before: hang})
		ctx, cancel := context.WithTimeout(background, pause)
		defer cancel()
		start := time.Now()
		if err := lease.Release(ctx); !errors.Is(err, lock.ErrUnknownOutcome) || time.Since(start) != pause {
			t.Errorf("Release = %v after %v", err, time.Since(start))
		}
		if err := a.Close(); err != nil {
			t.Error(err)
		}
		mustBeClean(t, store)
	})
}

func TestMutex_tooManyRequests(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := newStore(t)
		a := newProcess(t, store, Config{})
		for _, kind := range []string{create, take, read, renew, check, free} {
			a.net.inject(fault{kind: kind, times: 3, instead: reply(http.StatusTooManyRequests, "")})
		}
		lease := mustAcquire(t, a, "k")
		time.Sleep(2 * ttl)
		mustRelease(t, lease)
	})
}

// A server that catches up after a stall can answer a read before it commits an earlier write.
func TestAcquire_lateGrant(t *testing.T) {
	for _, behavior := range []string{BehaviorRelease, BehaviorDelete} {
		for lostReads := range 3 {
			synctest.Test(t, func(t *testing.T) {
				store := newStore(t)
				a := newProcess(t, store, Config{Behavior: behavior, TTL: time.Minute})
				late, arrived := make(chan struct{}), make(chan int)
				a.net.inject(fault{kind: take, late: late, arrived: arrived})
				for range lostReads {
					a.net.inject(fault{kind: read, before: hang})
				}
				catchUp := sync.OnceFunc(func() {
					close(late)
					<-arrived
				})
				for _, write := range []string{take, destroy} {
					a.net.inject(fault{kind: write, before: func(context.Context) error {
						catchUp()
						return nil
					}})
				}
				start := time.Now()
				mustRelease(t, mustAcquire(t, a, "k"))
				if d := time.Since(start); d >= time.Minute {
					t.Errorf("%s, %d lost reads: granted after %v, its own lock-delay", behavior, lostReads, d)
				}
				mustBeClean(t, store)
			})
		}
	}
}
