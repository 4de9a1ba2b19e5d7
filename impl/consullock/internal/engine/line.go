package engine

import (
	"sync/atomic"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
)

// line is the Acquire calls for one key. Only the first talks to Consul, so they
// cost one blocking query together, and a release causes one attempt.
type line struct {
	turn  gate
	calls int         // guarded by Engine.mu
	held  atomic.Bool // the server's latest word to the first call was that the lock is taken
}

// inLine runs the call when its turn has come. TryAcquire does not queue.
func (x *call) inLine() (*lifecycle.Lease, error) {
	var guess []Place
	if x.req.TTL == 0 { // a session of its own is worth creating only for a free place
		guess = x.target.Guess()
	}
	if !x.waits {
		return x.run(guess)
	}
	x.line = x.countIn(x.key, 1)
	defer x.countIn(x.key, -1)
	if !x.line.turn.tryEnter() {
		err := x.line.turn.enter(x.waiting())
		if x.line.held.Load() {
			x.life.Held()
		}
		if err != nil {
			return nil, err
		}
		guess = nil // the call ahead has probably got the lock
	}
	defer x.line.turn.exit()
	lease, err := x.run(guess)
	if err == nil {
		x.line.held.Store(true)
	}
	return lease, err
}

// held records, for the whole line, that the call waits for somebody else.
func (x *call) held() {
	x.life.Held()
	x.line.held.Store(true)
}

// outage records, for the whole line, that the call waits for the server.
func (x *call) outage(err error) {
	x.life.Outage(err)
	x.line.held.Store(false)
}

// countIn adds n to the calls in a key's line, which exists while it has any.
func (en *Engine) countIn(key string, n int) *line {
	en.mu.Lock()
	defer en.mu.Unlock()
	l := en.lines[key]
	if l == nil {
		l = &line{turn: gate{clk: en.clk, room: 1}}
		en.lines[key] = l
	}
	if l.calls += n; l.calls == 0 {
		delete(en.lines, key)
	}
	return l
}
