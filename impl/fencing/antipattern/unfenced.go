// Package antipattern is wrong on purpose: its resources are for lessons and tests. Each has the
// methods of fencing.Resource or fencing.Log, so it can replace them in a scenario. Do not import
// or copy them.
package antipattern

import (
	"maps"
	"sync"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Unfenced is WRONG: it ignores tokens, so a holder that was paused overwrites its
// successor's writes. Instead: fencing.Resource.
type Unfenced struct {
	mu     sync.Mutex
	values map[string]int64
}

// NewUnfenced returns an Unfenced with a copy of initial.
func NewUnfenced(initial map[string]int64) *Unfenced {
	values := make(map[string]int64, len(initial))
	maps.Copy(values, initial)
	return &Unfenced{values: values}
}

// Read returns the value of name.
func (u *Unfenced) Read(name string) int64 {
	u.mu.Lock()
	defer u.mu.Unlock()
	return u.values[name]
}

// Write sets name to value. It never fails.
func (u *Unfenced) Write(name string, value int64, _ lock.Token) error {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.values[name] = value
	return nil
}

// Add adds delta to name and returns the new value. It never fails.
func (u *Unfenced) Add(name string, delta int64, _ lock.Token) (int64, error) {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.values[name] += delta
	return u.values[name], nil
}
