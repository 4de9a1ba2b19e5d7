package antipattern

import (
	"sync"

	"github.com/lockstep-sim/lockstep/impl/fencing"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// CheckThenWrite is WRONG: it checks the token in one step and writes in another. A write
// with a larger token can land in between, and is then overwritten. Instead: one atomic
// step, as in fencing.Resource, or one conditional statement in a database.
type CheckThenWrite struct {
	store *Unfenced

	mu   sync.Mutex
	seen map[string]lock.Token
}

// NewCheckThenWrite returns a CheckThenWrite with a copy of initial.
func NewCheckThenWrite(initial map[string]int64) *CheckThenWrite {
	return &CheckThenWrite{store: NewUnfenced(initial), seen: make(map[string]lock.Token)}
}

// Read returns the value of name.
func (c *CheckThenWrite) Read(name string) int64 { return c.store.Read(name) }

// Seen returns the largest token that has passed a check for name, or 0.
func (c *CheckThenWrite) Seen(name string) lock.Token {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.seen[name]
}

// Check is the first step: it refuses a token smaller than one seen before with
// a *fencing.StaleError, and remembers the others.
func (c *CheckThenWrite) Check(name string, token lock.Token) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if seen := c.seen[name]; token < seen {
		return &fencing.StaleError{Name: name, Token: token, Seen: seen}
	}
	c.seen[name] = token
	return nil
}

// Put is the second step: it sets name to value without checking again.
func (c *CheckThenWrite) Put(name string, value int64) { _ = c.store.Write(name, value, 0) }

// Write calls Check and then Put. Other writes can run in between.
func (c *CheckThenWrite) Write(name string, value int64, token lock.Token) error {
	if err := c.Check(name, token); err != nil {
		return err
	}
	c.Put(name, value)
	return nil
}

// Add checks the token, and then adds delta to name and returns the new value.
func (c *CheckThenWrite) Add(name string, delta int64, token lock.Token) (int64, error) {
	if err := c.Check(name, token); err != nil {
		return c.Read(name), err
	}
	return c.store.Add(name, delta, token)
}
