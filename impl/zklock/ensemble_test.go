package zklock_test

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk"
	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
)

// follower makes the server look like a member of an ensemble, and keeps the
// leader's view of the one client: a follower reports contacts every half tick.
type follower struct {
	began time.Time

	mu      sync.Mutex
	reports []time.Time
}

func (w world) follower(halfTick time.Duration) (*follower, process) {
	admin := w.dial(w.srv.NewLink())
	if err := admin.Set(w.Context(), "/zookeeper/config", []byte("server.1=a\nserver.2=b\nserver.3=c")); err != nil {
		w.Fatal(err)
	}
	admin.Close()
	f := &follower{began: time.Now(), reports: []time.Time{time.Now()}}
	w.srv.SetFault(func(int64, state.Request) zk.Action {
		f.mu.Lock()
		defer f.mu.Unlock()
		f.reports = append(f.reports, f.began.Add(time.Since(f.began).Truncate(halfTick)+halfTick))
		return zk.Pass
	})
	return f, w.process()
}

// expiry returns when the leader may end the session if the follower dies now.
func (f *follower) expiry() (at time.Time) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, report := range f.reports {
		if !report.After(time.Now()) {
			at = report.Add(sessionTimeout)
		}
	}
	return at
}

func TestDeadline_followerDiesBeforeItReports(t *testing.T) {
	for _, halfTick := range []time.Duration{100 * time.Millisecond, time.Second, sessionTimeout / 4} {
		inBubble(t, func(t *testing.T, w world) {
			f, p := w.follower(halfTick)
			for idle := time.Duration(0); idle < sessionTimeout; idle += 700 * time.Millisecond {
				time.Sleep(idle)
				lease := w.acquire(p, "k")
				for range 100 {
					if over := lease.Deadline().Sub(f.expiry()); over > 0 {
						t.Fatalf("half tick %v, idle %v: the lease outlives the session by %v", halfTick, idle, over)
					}
					if left := time.Until(lease.Deadline()); left < sessionTimeout/5 {
						t.Fatalf("half tick %v, idle %v: a healthy lease has only %v left", halfTick, idle, left)
					}
					time.Sleep(130 * time.Millisecond)
				}
				w.release(lease)
			}
		})
	}
}

// The next server of an ensemble may not have applied the create yet.
func TestAcquire_lostReplyOnEnsembleSyncs(t *testing.T) {
	inBubble(t, func(t *testing.T, w world) {
		_, p := w.follower(time.Second)
		w.release(w.acquire(p, "k"))
		w.srv.SetFault(cutOnce(state.OpCreate))
		if got := w.requests(func() { w.acquire(p, "k") }); got[state.OpSync] != 1 || got[state.OpDelete] != 1 {
			t.Errorf("requests %v, want one sync and one write that changes nothing", got)
		}
		w.wantQueue("k", 1)
	})
}

// refuse cuts the connection at every request of one kind, as a stand-in for a leader or a majority
// that the server cannot reach. The test's other clients are not affected.
func (w world) refuse(p process, op state.Op) {
	victim := p.conn.Session().ID
	w.srv.SetFault(func(session int64, r state.Request) zk.Action {
		if session == victim && r.Op == op {
			return zk.CutBefore
		}
		return zk.Pass
	})
}

// A follower answers a waiter's listing alone, so the listing says nothing about the session.
func TestAcquire_waiterOnEnsembleNeedsLeader(t *testing.T) {
	inBubble(t, func(t *testing.T, w world) {
		_, p := w.follower(time.Second)
		first := w.acquire(w.process(), "k")
		waiter := w.begin(p, "k")
		w.refuse(p, state.OpSync)
		time.Sleep(sessionTimeout / 2)
		w.release(first)
		if waiter.granted() {
			t.Fatal("the waiter has the lock without an answer from the leader")
		}
		w.srv.SetFault(nil)
		lease, err := waiter.result()
		if err != nil {
			t.Fatal(err)
		}
		w.release(lease)
	})
}

// A leader that has been replaced still answers syncs, but commits no write.
func TestRenew_onEnsembleNeedsMajority(t *testing.T) {
	inBubble(t, func(t *testing.T, w world) {
		_, p := w.follower(time.Second)
		lease := w.acquire(p, "k")
		w.refuse(p, state.OpDelete)
		time.Sleep(sessionTimeout)
		synctest.Wait()
		if !isDone(lease) {
			t.Error("the lease has outlasted a session timeout without a majority")
		}
		w.srv.SetFault(nil)
	})
}

func TestAcquire_busyClientOnEnsembleConfirmsSeldom(t *testing.T) {
	inBubble(t, func(t *testing.T, w world) {
		_, p := w.follower(time.Second)
		got := w.requests(func() {
			for range 100 {
				w.release(w.acquire(p, "k"))
				time.Sleep(sessionTimeout / 100)
			}
		})
		if got[state.OpSync] != 6 {
			t.Errorf("%d syncs within a session timeout, want 6", got[state.OpSync])
		}
	})
}

// The waiter's follower has answered its reads, while the leader has timed its session out.
func TestAcquire_waiterOnEnsembleQueuesAgain(t *testing.T) {
	inBubble(t, func(t *testing.T, w world) {
		_, p := w.follower(time.Second)
		first := w.acquire(w.process(), "k")
		waiter := w.begin(p, "k")
		w.refuse(p, state.OpSync)
		w.release(first)
		synctest.Wait()
		w.srv.Machine().ExpireSession(p.conn.Session().ID)
		lease, err := waiter.result()
		if err != nil {
			t.Fatal(err)
		}
		w.release(lease)
	})
}
