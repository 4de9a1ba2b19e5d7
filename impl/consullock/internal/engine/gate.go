package engine

import (
	"container/list"
	"context"
	"sync"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

// gate is a first-come, first-served semaphore that waits on the injected clock.
type gate struct {
	clk clock.Clock

	mu      sync.Mutex
	room    int
	waiting list.List // of clock.Event
}

func (g *gate) tryEnter() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.room == 0 {
		return false
	}
	g.room--
	return true
}

// enter waits for room, or returns the context's error.
func (g *gate) enter(ctx context.Context) error {
	g.mu.Lock()
	if g.room > 0 {
		g.room--
		g.mu.Unlock()
		return nil
	}
	admitted := g.clk.NewEvent()
	entry := g.waiting.PushBack(admitted)
	g.mu.Unlock()
	err := admitted.Wait(ctx, clock.NoLimit)
	g.mu.Lock()
	defer g.mu.Unlock()
	if admitted.IsSet() {
		return nil
	}
	g.waiting.Remove(entry)
	return err
}

func (g *gate) exit() {
	g.mu.Lock()
	defer g.mu.Unlock()
	if next := g.waiting.Front(); next != nil {
		g.waiting.Remove(next).(clock.Event).Set()
	} else {
		g.room++
	}
}
