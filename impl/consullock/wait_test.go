package consullock

import (
	"net/http"
	"slices"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/consul/api"
)

func TestWaiterWakesThoughTheIndexWentBackwards(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := newStore(t)
		a, b := newProcess(t, store, Config{}), newProcess(t, store, Config{Wait: 10 * time.Second})
		lease := mustAcquire(t, a, "k")
		old := store.Snapshot()
		// The index of the key grows by plain writes to it.
		e := *keyAt(t, store, "k")
		for i := range 20 {
			op := api.KVTxnOp{Verb: api.KVSet, Key: "k", Value: e.Value, Flags: e.Flags}
			if i%2 == 0 {
				op.Value = append(e.Value[:len(e.Value):len(e.Value)], '!')
			}
			if _, err := store.Do(op); err != nil {
				t.Fatal(err)
			}
		}
		got := acquired(t, b, "k")
		time.Sleep(time.Second)
		store.Restore(old)
		time.Sleep(time.Second)
		mustRelease(t, lease)
		// The servers answer the blocked query with what was before the restore,
		// after 1 s. The next one shows the smaller index when its wait is over.
		if d := <-got; d != 11*time.Second {
			t.Errorf("granted after %v, want one wait after the restore, after 11 s", d)
		}
		for range got {
		}
	})
}

func TestWaiterBlocksThoughTheIndexIsZero(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := newStore(t)
		a, b := newProcess(t, store, Config{}), newProcess(t, store, Config{})
		lease := mustAcquire(t, a, "k")
		zero := func(r *http.Response) { r.Header.Set("X-Consul-Index", "0") }
		b.net.inject(fault{kind: read, times: 1000, answer: zero})
		b.net.inject(fault{kind: watch, times: 1000, answer: zero})
		got := acquired(t, b, "k")
		time.Sleep(10 * time.Second)
		mustRelease(t, lease)
		if d := <-got; d > 10*time.Second+pause {
			t.Errorf("granted after %v, want at the release", d)
		}
		for range got {
		}
		// Each pair of answers costs a pause, so there is no busy loop.
		if n := len(b.net.requests()); n > 2*int(10*time.Second/pause)+10 {
			t.Errorf("%d requests in 10 s", n)
		}
	})
}

func TestWaitersSendOneRequestForEachWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := newStore(t)
		a, b := newProcess(t, store, Config{}), newProcess(t, store, Config{Wait: time.Minute})
		lease := mustAcquire(t, a, "k")
		mustRelease(t, mustAcquire(t, b, "warm-up"))
		b.net.requests()
		got := acquired(t, b, "k")
		time.Sleep(150 * time.Second)
		mustRelease(t, lease)
		for range got {
		}
		sent := slices.DeleteFunc(b.net.requests(), func(kind string) bool { return kind == renew || kind == check })
		if want := []string{take, read, watch, watch, watch, take, free}; !slices.Equal(sent, want) {
			t.Errorf("requests = %q, want %q", sent, want)
		}
	})
}

func TestWaiterWaitsOutAnOutageOfOneTTL(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := newStore(t)
		a, b := newProcess(t, store, Config{}), newProcess(t, store, Config{Wait: time.Second})
		lease := mustAcquire(t, a, "k")
		got := acquired(t, b, "k")
		time.Sleep(time.Second)
		b.net.inject(fault{kind: watch, times: 50, before: cut})
		b.net.inject(fault{kind: read, times: 50, before: cut})
		time.Sleep(30 * time.Second)
		mustRelease(t, lease)
		if d := <-got; d != 31*time.Second {
			t.Errorf("granted after %v, want at the release, after 31 s", d)
		}
		for range got {
		}
	})
}

func TestAcquire_manyWaiters(t *testing.T) {
	const waiters = 250
	for _, tc := range []struct{ keys, queries, perSecond int }{{1, 1, 0}, {waiters, 32, 16}} {
		synctest.Test(t, func(t *testing.T) {
			store := newStore(t)
			a, b := newProcess(t, store, Config{}), newProcess(t, store, Config{})
			var all []<-chan time.Duration
			for i := range waiters {
				if i < tc.keys {
					mustAcquire(t, a, strconv.Itoa(i))
				}
				all = append(all, acquired(t, b, strconv.Itoa(i%tc.keys)))
			}
			synctest.Wait()
			b.net.requests()
			time.Sleep(time.Second)
			synctest.Wait()
			// A poll that is not full may take keys from the round before it.
			if n := len(b.net.requests()); store.Blocked() != tc.queries || n > 2*tc.perSecond {
				t.Errorf("%+v: %d blocking queries, %d requests", tc, store.Blocked(), n)
			}
			if err := a.Close(); err != nil {
				t.Error(err)
			}
			for _, got := range all {
				for d := range got {
					if d > 1250*time.Millisecond {
						t.Errorf("%+v: granted after %v", tc, d)
					}
				}
			}
			if n := len(b.net.requests()); n > 5*waiters {
				t.Errorf("%+v: %d requests for the grants", tc, n)
			}
		})
	}
}
