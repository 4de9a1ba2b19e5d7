package sqllock

import (
	"context"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/internal/table"
)

// MinIdle is the shortest idle time that [Mutex.CleanUp] accepts.
const MinIdle = time.Minute

// CleanUp deletes the rows of locks that have been free or expired for longer than idle,
// and returns their number. Only programs with an unbounded set of keys, such as one for
// each order, need it. Run it periodically, from one process or from several. A run
// deletes the rows that the previous run has covered, so a row goes after one to two
// times idle.
//
// It works in batches of 500 rows, each within RequestTimeout, and skips rows that
// are locked, so renewals continue meanwhile. Only ctx limits the whole run. After an
// error, deleted counts the batches that were done.
//
// Tokens must never restart, but a row stores its key's token. So a run first raises the
// floor to the largest token of the idle rows; the floor is a table of one row, and new
// rows count from it. The rows are deleted only when no statement that read the old floor
// can still be running, so idle must far exceed the duration of any statement. Below
// [MinIdle] it is lock.ErrInvalid.
func (m *Mutex) CleanUp(ctx context.Context, idle time.Duration) (deleted int64, err error) {
	if idle < MinIdle {
		return 0, fmt.Errorf("sqllock: clean up: %w: idle time %v is below the minimum of %v",
			lock.ErrInvalid, idle, MinIdle)
	}
	job := table.CleanUp{Protocol: m.protocol, Idle: idle, Do: m.engine.Do}
	deleted, err = job.Run(ctx)
	return deleted, lifecycle.Wrapf(err, "sqllock: clean up")
}
