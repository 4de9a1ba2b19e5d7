package engine

import (
	"container/list"
	"context"
	"fmt"
	"sync"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

// maxRequests is the number of concurrent requests of each class. Each needs a connection,
// and an agent accepts 200 from one address (limits.http_max_conns_per_client).
const maxRequests = 32

// throttled is a Backend that limits its concurrent requests. The classes are separate
// so that waiters cannot crowd out a holder's renewal or release.
type throttled struct {
	Backend
	clk                        clock.Clock
	attempts, holders, watches semaphore

	mu   sync.Mutex
	next *poll // still takes keys
}

func newThrottled(b Backend, clk clock.Clock) *throttled {
	return &throttled{
		Backend: b, clk: clk,
		attempts: semaphore{clk: clk, permits: maxRequests},
		holders:  semaphore{clk: clk, permits: maxRequests},
		watches:  semaphore{clk: clk, permits: maxRequests},
	}
}

// admit acquires a permit for a request. The error is ErrNotSent.
func (s *semaphore) admit(ctx context.Context) error {
	if err := s.acquire(ctx); err != nil {
		return fmt.Errorf("%w: too many requests under way: %w", ErrNotSent, err)
	}
	return nil
}

// withPermit sends a request as soon as s admits it.
func withPermit[T any](ctx context.Context, s *semaphore, send func() (T, error)) (v T, err error) {
	if err := s.admit(ctx); err != nil {
		return v, err
	}
	defer s.release()
	return send()
}

func (r *throttled) CreateSession(ctx context.Context, spec SessionSpec) (string, error) {
	return withPermit(ctx, &r.attempts, func() (string, error) { return r.Backend.CreateSession(ctx, spec) })
}

func (r *throttled) Lock(ctx context.Context, v KeyVersion, c Contender) (uint64, Outcome, error) {
	if err := r.attempts.admit(ctx); err != nil {
		return 0, Refused, err
	}
	defer r.attempts.release()
	return r.Backend.Lock(ctx, v, c)
}

func (r *throttled) RenewSession(ctx context.Context, id string) (bool, error) {
	return withPermit(ctx, &r.holders, func() (bool, error) { return r.Backend.RenewSession(ctx, id) })
}

func (r *throttled) Unlock(ctx context.Context, v KeyVersion, c Contender) (bool, error) {
	return withPermit(ctx, &r.holders, func() (bool, error) { return r.Backend.Unlock(ctx, v, c) })
}

func (r *throttled) Get(ctx context.Context, key string) (Entry, error) {
	return withPermit(ctx, &r.holders, func() (Entry, error) { return r.Backend.Get(ctx, key) })
}

func (r *throttled) Read(ctx context.Context, keys []string) ([]Entry, error) {
	return withPermit(ctx, &r.holders, func() ([]Entry, error) { return r.Backend.Read(ctx, keys) })
}

func (r *throttled) DestroySession(ctx context.Context, id string) error {
	if err := r.holders.admit(ctx); err != nil {
		return err
	}
	defer r.holders.release()
	return r.Backend.DestroySession(ctx, id)
}

// semaphore is a first-come, first-served semaphore that waits on the injected clock.
type semaphore struct {
	clk clock.Clock

	mu      sync.Mutex
	permits int
	waiting list.List // of clock.Event
}

func (s *semaphore) tryAcquire() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.permits == 0 {
		return false
	}
	s.permits--
	return true
}

// acquire waits for a permit, or returns the context's error.
func (s *semaphore) acquire(ctx context.Context) error {
	s.mu.Lock()
	if s.permits > 0 {
		s.permits--
		s.mu.Unlock()
		return nil
	}
	admitted := s.clk.NewEvent()
	entry := s.waiting.PushBack(admitted)
	s.mu.Unlock()
	err := admitted.Wait(ctx, clock.NoLimit)
	s.mu.Lock()
	defer s.mu.Unlock()
	if admitted.IsSet() {
		return nil
	}
	s.waiting.Remove(entry)
	return err
}

func (s *semaphore) release() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if next := s.waiting.Front(); next != nil {
		s.waiting.Remove(next).(clock.Event).Set()
	} else {
		s.permits++
	}
}
