package contest

import (
	"context"
	"sync"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// nobody is the worker number that means no worker.
const nobody = -1

// stats collects the workers' measurements. A worker counts as a holder from the return of
// its Acquire to its call of Release.
type stats struct {
	mu         sync.Mutex
	sofar      Snapshot    // the counted figures; snapshot derives the others
	began      time.Time   // zero before the start
	ended      time.Time   // zero until the end
	inside     int         // workers that hold the lock now
	asked      []time.Time // when each worker began to wait; zero unless it waits
	waits      histogram   // those that ended with a grant
	handOffs   histogram
	releasedBy int       // worker that released last
	releasedAt time.Time // when it did
}

// update changes the counted figures under the mutex.
func (st *stats) update(change func(*Snapshot)) {
	st.mu.Lock()
	defer st.mu.Unlock()
	change(&st.sofar)
}

func (st *stats) start(workers int, now time.Time, requests int64) {
	st.mu.Lock()
	defer st.mu.Unlock()
	st.began, st.sofar.base, st.sofar.PerWorker = now, requests, make([]int64, workers)
	st.sofar.Holder, st.releasedBy = nobody, nobody
	st.asked = make([]time.Time, workers)
}

func (st *stats) finish(now time.Time) {
	st.mu.Lock()
	defer st.mu.Unlock()
	st.ended = now
}

// ask notes that a worker waits for the lock. A retry after an error continues its wait.
func (st *stats) ask(worker int) {
	st.mu.Lock()
	defer st.mu.Unlock()
	if st.asked[worker].IsZero() {
		st.asked[worker] = time.Now()
	}
}

// enter notes a grant.
func (st *stats) enter(worker int) {
	st.mu.Lock()
	defer st.mu.Unlock()
	st.sofar.PerWorker[worker]++
	st.sofar.Grants++
	if asked := st.asked[worker]; !asked.IsZero() {
		st.waits.add(time.Since(asked))
		st.asked[worker] = time.Time{}
	}
	switch {
	case st.inside > 0:
		st.sofar.Overlaps++
	case st.releasedBy == worker:
		st.sofar.Kept++
	case st.releasedBy != nobody:
		st.handOffs.add(time.Since(st.releasedAt))
	}
	st.inside++
	st.sofar.Holder = worker
}

// leave notes that a worker is about to release the lock.
func (st *stats) leave(worker int) {
	st.mu.Lock()
	defer st.mu.Unlock()
	st.inside--
	if st.inside == 0 {
		st.sofar.Holder = nobody
	}
	st.releasedBy, st.releasedAt = worker, time.Now()
}

// Observe counts the lock's warnings. An outage that Acquire waits through shows only there.
// The end of the contest cuts requests short, so later warnings do not count.
func (st *stats) Observe(ctx context.Context, e lock.Event) {
	if e.Kind == lock.EventWarning && !over(ctx) {
		st.update(func(s *Snapshot) { s.Warnings, s.LastWarning = s.Warnings+1, e.Err })
	}
}
