package consul

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

// Query makes a read a blocking query. The zero value does not block.
type Query struct {
	// Index is the index of the caller's previous result. The read returns as soon as its
	// result has a larger one. Zero means at once.
	Index uint64
	// Wait limits the blocking: zero means 5 minutes, and the maximum is 10 minutes. Up to
	// a sixteenth is added as jitter.
	Wait time.Duration
}

// limit returns how long the query may block.
func (q Query) limit(opts Options) time.Duration {
	wait := q.Wait
	if wait <= 0 {
		wait = defaultWait
	}
	wait = min(wait, maxWait)
	return wait + opts.Jitter(wait/jitterFraction)
}

// interest selects the changes that wake a read.
type interest struct {
	sessions bool   // the sessions, otherwise keys
	key      string // this key only
	tree     bool   // or every key with this prefix
}

func (i interest) covers(key string) bool {
	return !i.sessions && (i.key == key || i.tree && strings.HasPrefix(key, i.key))
}

// watch is a blocked read. Its event is set when the result may have changed.
type watch struct {
	interest
	event clock.Event
	epoch int
	index uint64 // of the latest result
}

// wake wakes the blocked reads that f selects, in order of arrival.
func (s *Store) wake(f func(interest) bool) {
	for _, w := range s.watches {
		if f(w.interest) {
			w.event.Set()
		}
	}
}

func (s *Store) wakeAll() { s.wake(func(interest) bool { return true }) }

// Blocked returns the number of blocked reads.
func (s *Store) Blocked() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.watches)
}

// read calls fetch until its index satisfies q. fetch stores the result and returns its
// index, and runs under the lock.
func (s *Store) read(ctx context.Context, q Query, on interest, fetch func() uint64) (uint64, error) {
	w, index, err := s.firstFetch(q, on, fetch)
	if w == nil {
		return index, err
	}
	defer s.unwatch(w)
	end := s.clk.Now().Add(q.limit(s.opts))
	for {
		err := w.event.Wait(ctx, max(0, end.Sub(s.clk.Now())))
		if err != nil && !errors.Is(err, clock.ErrTimeout) {
			return 0, err
		}
		if index, done, err := s.refetch(w, q, err != nil, fetch); done {
			return index, err
		}
	}
}

// firstFetch answers the query, or returns a watch if it has to block.
func (s *Store) firstFetch(q Query, on interest, fetch func() uint64) (*watch, uint64, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return nil, 0, ErrClosed
	}
	index := fetch()
	if q.Index == 0 || index > q.Index {
		return nil, index, nil
	}
	w := &watch{interest: on, event: s.clk.NewEvent(), epoch: s.epoch, index: index}
	s.watches = append(s.watches, w)
	return w, index, nil
}

// refetch calls fetch after w was woken or has timed out.
func (s *Store) refetch(w *watch, q Query, last bool, fetch func() uint64) (index uint64, done bool, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return 0, true, ErrClosed
	}
	if s.epoch != w.epoch {
		// After a Restore the result is stale: the real server does not read again either.
		return w.index, true, nil
	}
	w.index = fetch()
	if last || w.index > q.Index {
		return w.index, true, nil
	}
	w.event = s.clk.NewEvent()
	return w.index, false, nil
}

func (s *Store) unwatch(w *watch) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.watches = slices.DeleteFunc(s.watches, func(x *watch) bool { return x == w })
}
