package antipattern

import (
	"context"
	"errors"
	"io/fs"

	"github.com/lockstep-sim/lockstep/impl/fencing"
)

// Bucket is a store that also takes unconditional writes.
type Bucket interface {
	fencing.LogStore
	// Put stores e under n and replaces any entry there.
	Put(ctx context.Context, n int64, e fencing.Entry) error
}

// OverwritingLog is WRONG: it trusts the lock and writes without a condition, so a late
// entry replaces the next leader's entry of the same number. Instead: fencing.Log.
type OverwritingLog struct {
	Store Bucket
	last  int64
}

// Append stores e after the last entry that this writer knows. It returns the store's errors.
func (l *OverwritingLog) Append(ctx context.Context, e fencing.Entry) (err error) {
	if l.last == 0 {
		if l.last, _, err = l.Store.Last(ctx); err != nil { // read the number of the last entry
			return err
		}
	}
	if err = l.Store.Put(ctx, l.last+1, e); err == nil { // write the next entry, even if it exists
		l.last++
	}
	return err
}

// RetryingLog is WRONG: when a number is taken it tries the next one, without checking who
// took it. An old leader's entry lands after its successor's. Instead: fencing.Log.
type RetryingLog struct {
	Store fencing.LogStore
	last  int64
}

// Append stores e under the first free number. It returns the store's other errors.
func (l *RetryingLog) Append(ctx context.Context, e fencing.Entry) (err error) {
	if l.last == 0 {
		if l.last, _, err = l.Store.Last(ctx); err != nil { // read the number of the last entry
			return err
		}
	}
	for ; ; l.last++ {
		if err = l.Store.Create(ctx, l.last+1, e); err == nil { // write the next entry, unless it exists
			l.last++
		}
		if !errors.Is(err, fs.ErrExist) {
			return err
		}
	}
}
