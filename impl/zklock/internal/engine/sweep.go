package engine

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

const (
	// sweepEvery is the time between two sweeps. A key's next lock after a sweep costs three more requests.
	sweepEvery = time.Minute
	// sweepBatch is the number of nodes that a sweep deletes concurrently.
	sweepBatch = 64
)

// sweepLater records nodes for the next sweep, so that unused keys do not pile up. It skips a Conn
// that cannot delete a node without risk to its data, and a simulated one, whose trace shows only locking.
func (e *Engine) sweepLater(paths ...string) {
	_, prunes := e.conn.(pruner)
	if clock.Simulated(e.clk) || !prunes && e.conn.Session().Client() == nil {
		return
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	e.made = append(e.made, paths...)
	if len(e.made) > 0 && e.nextSweep == nil && !e.closed.Load() {
		e.nextSweep = e.clk.AfterFunc(sweepEvery, e.startSweep)
	}
}

func (e *Engine) startSweep() {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.nextSweep = nil
	if !e.closed.Load() {
		e.keeper.Go(e.sweep)
	}
}

// stopSweeps cancels the scheduled sweep of a closed engine.
func (e *Engine) stopSweeps() {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.nextSweep != nil {
		e.nextSweep.Stop()
	}
}

// sweep deletes the recorded nodes that have neither a queue nor data. A node with a queue waits
// for the next sweep. So do all remaining nodes once the server has failed to answer.
func (e *Engine) sweep() {
	e.mu.Lock()
	paths := e.made
	e.made = nil
	e.mu.Unlock()
	reachable := true
	for batch := range slices.Chunk(paths, sweepBatch) {
		if reachable {
			batch, reachable = e.pruneAll(batch)
		}
		e.sweepLater(batch...)
	}
}

// pruneAll returns the paths that need another try, and whether the server has answered for all.
func (e *Engine) pruneAll(paths []string) (again []string, reachable bool) {
	errs := make([]error, len(paths))
	lifecycle.Together(e.clk, len(paths), func(i int) {
		errs[i] = e.once(context.Background(), func(ctx context.Context) error { return e.prune(ctx, paths[i]) })
	})
	reachable = true
	for i, err := range errs {
		switch {
		case err == nil, errors.Is(err, zkconn.ErrClosed):
		case errors.Is(err, zkconn.ErrNotEmpty):
			again = append(again, paths[i])
		case !answered(err):
			again, reachable = append(again, paths[i]), false
		}
	}
	return again, reachable
}
