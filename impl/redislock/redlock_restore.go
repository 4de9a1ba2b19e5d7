package redislock

import (
	"context"
	"errors"
	"io"
	"sync"
	"syscall"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"
)

// restore puts the key of a held lock back on servers that have lost it. It takes the key there
// for a moment and then renews it, so that a request which arrives after its timeout, and perhaps
// after the release, leaves nothing that lasts. After a failure the next renewal tries again.
func (p *redlock) restore(ctx context.Context, s engine.Spec, nodes []engine.Conn) {
	done := p.clk.NewEvent()
	defer done.Set()
	if !p.restoring.begin(done) {
		return
	}
	ctx = context.WithoutCancel(ctx) // a silent server may have used up the renewal's time
	s.Timeout = min(p.nodeTimeout(s.TTL), s.TTL/10)
	moment := s
	moment.TTL = 2 * s.Timeout
	lifecycle.Together(p.clk, len(nodes), func(i int) {
		n := engine.Mutex{Conn: nodes[i]}
		if n.Conn.Admit(ctx, s) != nil {
			return
		}
		if out, _ := n.Grant(ctx, moment); out.Granted {
			_, _ = n.Renew(ctx, s)
		}
	})
}

// restoring keeps a lease's restores and its release apart.
type restoring struct {
	mu       sync.Mutex
	released bool
	latest   clock.Event // set when the latest restore is over
}

// begin reports whether a restore may start: not after the release, and not beside another.
func (r *restoring) begin(done clock.Event) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.released || r.latest != nil && !r.latest.IsSet() {
		return false
	}
	r.latest = done
	return true
}

// end forbids further restores, and waits for one that is under way.
func (r *restoring) end(ctx context.Context) {
	r.mu.Lock()
	r.released = true
	latest := r.latest
	r.mu.Unlock()
	if latest != nil && !latest.IsSet() {
		_ = latest.Wait(ctx, clock.NoLimit) // its requests have timeouts
	}
}

// hungUp reports whether the server had closed the connection.
func hungUp(err error) bool {
	return errors.Is(err, io.EOF) || errors.Is(err, syscall.ECONNRESET) || errors.Is(err, syscall.EPIPE)
}
