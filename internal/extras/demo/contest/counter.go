package contest

import "sync"

// counter is the resource that the lock protects. Each read and write is atomic, but an
// increment is not.
type counter struct {
	mu     sync.Mutex
	value  int64
	writes int64
}

func (c *counter) write(v int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.value = v
	c.writes++
}

// state returns the value and the number of writes that led to it.
func (c *counter) state() (value, writes int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.value, c.writes
}
