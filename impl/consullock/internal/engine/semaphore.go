package engine

import (
	"container/list"
	"context"
	"sync"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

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
