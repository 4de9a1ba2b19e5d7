package lock

import (
	"context"
	"time"
)

// Cleaner is implemented by lockers that keep a row for each key, and by every client of this
// module's drivers. A client without a lock table returns errors.ErrUnsupported.
type Cleaner interface {
	// CleanUp deletes the rows of locks that have been free for longer than idle, whatever their prefix,
	// and returns their number. Tokens keep growing. Call it periodically: one call marks the rows,
	// and a call at least idle later deletes them. An idle time below a minute is [ErrInvalid].
	CleanUp(ctx context.Context, idle time.Duration) (deleted int64, err error)
}
