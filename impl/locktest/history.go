package locktest

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/anishathalye/porcupine"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

const (
	workers = 5
	rounds  = 12
)

// contention lets workers compete for the lock, and checks that their history is
// linearizable. That finds a double grant even if the critical sections did not overlap.
func contention(e *env) {
	h := &history{}
	errs := make([]error, workers)
	var inside atomic.Int32
	var working sync.WaitGroup
	for id := range workers {
		l := e.client()
		working.Go(func() { errs[id] = h.work(e.ctx(), id, l, &inside) })
	}
	working.Wait()
	must(errs...)
	switch porcupine.CheckOperationsTimeout(mutexModel, h.ops, waitLimit) {
	case porcupine.Ok:
		return
	case porcupine.Unknown:
		fatalf("the history of %d operations could not be judged within %v", len(h.ops), waitLimit)
	}
	fatalf("the grants and releases that the workers saw are not those of a lock with one holder")
}

// history records the operations. It uses a counter as time, since two readings
// of a clock can be equal.
type history struct {
	now atomic.Int64
	mu  sync.Mutex
	ops []porcupine.Operation
}

// op is a grant, a refusal or a release, as a model input.
type op struct {
	release bool
	worker  int
}

// record runs f as one operation, whose output is whether it succeeded.
func (h *history) record(in op, f func() (bool, error)) error {
	call := h.now.Add(1)
	done, err := f()
	ret := h.now.Add(1)
	h.mu.Lock()
	defer h.mu.Unlock()
	h.ops = append(h.ops, porcupine.Operation{ClientId: in.worker, Input: in, Call: call, Output: done, Return: ret})
	return err
}

func (h *history) work(ctx context.Context, id int, l lock.Locker, inside *atomic.Int32) error {
	for i := range rounds {
		acquire := l.Acquire
		if i%3 == 2 {
			acquire = l.TryAcquire
		}
		var lease lock.Lease
		err := h.record(op{worker: id}, func() (granted bool, err error) {
			lease, err = acquire(ctx, key)
			if errors.Is(err, lock.ErrNotAcquired) && i%3 == 2 {
				return false, nil
			}
			return err == nil, err
		})
		if err != nil {
			return fmt.Errorf("worker %d: %w", id, err)
		}
		if lease == nil {
			continue
		}
		if err := h.hold(ctx, id, lease, inside); err != nil {
			return fmt.Errorf("worker %d: %w", id, err)
		}
	}
	return nil
}

// hold works for a moment and releases.
func (h *history) hold(ctx context.Context, id int, lease lock.Lease, inside *atomic.Int32) error {
	if n := inside.Add(1); n != 1 {
		return fmt.Errorf("%d hold the lock at the same time", n)
	}
	<-time.After(time.Millisecond)
	inside.Add(-1)
	return h.record(op{release: true, worker: id}, func() (bool, error) {
		err := lease.Release(ctx)
		return err == nil, err
	})
}

// free is the state of a lock without a holder.
const free = -1

// mutexModel is a lock: its state is the worker that holds it. A refusal proves
// nothing, since the holder may have been about to release.
var mutexModel = porcupine.Model{
	Init: func() any { return free },
	Step: func(state, input, output any) (bool, any) {
		holder, in, done := state.(int), input.(op), output.(bool)
		switch {
		case !done:
			return true, holder
		case in.release:
			return holder == in.worker, free
		}
		return holder == free, in.worker
	},
}
