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
	mu          sync.Mutex
	began       time.Time // zero before the start
	ended       time.Time // zero until the end
	alone       int64     // requests of a lock and unlock without contention
	base        int64     // requests before the start
	perWorker   []int64   // grants
	inside      int       // workers that hold the lock now
	holder      int       // the latest of them
	overlaps    int64     // grants while another worker was inside
	kept        int64     // grants to the worker that released last
	waits       histogram
	handOffs    histogram
	releasedBy  int       // worker that released last
	releasedAt  time.Time // when it did
	losses      int64     // leases that were over at the release
	failures    int64
	lastErr     error
	warnings    int64
	lastWarning error
}

func (st *stats) probed(requests int64) {
	st.mu.Lock()
	defer st.mu.Unlock()
	st.alone = requests
}

func (st *stats) start(workers int, now time.Time, requests int64) {
	st.mu.Lock()
	defer st.mu.Unlock()
	st.began, st.base, st.perWorker = now, requests, make([]int64, workers)
	st.holder, st.releasedBy = nobody, nobody
}

func (st *stats) finish(now time.Time) {
	st.mu.Lock()
	defer st.mu.Unlock()
	st.ended = now
}

// enter notes a grant.
func (st *stats) enter(worker int, wait time.Duration) {
	st.mu.Lock()
	defer st.mu.Unlock()
	st.perWorker[worker]++
	st.waits.add(wait)
	switch {
	case st.inside > 0:
		st.overlaps++
	case st.releasedBy == worker:
		st.kept++
	case st.releasedBy != nobody:
		st.handOffs.add(time.Since(st.releasedAt))
	}
	st.inside++
	st.holder = worker
}

// leave notes that a worker is about to release the lock.
func (st *stats) leave(worker int) {
	st.mu.Lock()
	defer st.mu.Unlock()
	st.inside--
	if st.inside == 0 {
		st.holder = nobody
	}
	st.releasedBy, st.releasedAt = worker, time.Now()
}

// lost notes a lease that was over before its release.
func (st *stats) lost() {
	st.mu.Lock()
	defer st.mu.Unlock()
	st.losses++
}

func (st *stats) failed(err error) {
	st.mu.Lock()
	defer st.mu.Unlock()
	st.failures++
	st.lastErr = err
}

// Observe counts the lock's warnings. An outage that Acquire waits through shows only there.
func (st *stats) Observe(_ context.Context, e lock.Event) {
	if e.Kind != lock.EventWarning {
		return
	}
	st.mu.Lock()
	defer st.mu.Unlock()
	st.warnings++
	st.lastWarning = e.Err
}
