package redislock

import (
	"context"
	"slices"
	"sync"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"
)

// maxLeftovers bounds the memory for a server that stays silent.
const maxLeftovers = 4096

// leftovers lists the abandoned ids whose release one server has not confirmed, as happens just after its
// restart. Their key would stay for a whole TTL, and keep the holder from restoring its own.
type leftovers struct {
	mu    sync.Mutex
	specs []engine.Spec
}

func (l *leftovers) add(s engine.Spec) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.specs = append(l.specs[max(0, len(l.specs)+1-maxLeftovers):], s)
}

func (l *leftovers) take() (s engine.Spec, ok bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.specs) == 0 {
		return s, false
	}
	s, l.specs = l.specs[0], l.specs[1:]
	return s, true
}

// abandon remembers the servers that have failed to release s, whose id must not be used again.
func (p *redlock) abandon(s engine.Spec, released votes) {
	s.Timeout = p.nodeTimeout(s.TTL)
	for _, i := range released.failed {
		p.leftovers[i].add(s)
	}
}

// sweep releases one leftover on each server that has answered the latest request.
func (p *redlock) sweep(ctx context.Context, latest votes) {
	var releases []func()
	for i, node := range p.nodes {
		if slices.Contains(latest.failed, i) {
			continue
		}
		if s, ok := p.leftovers[i].take(); ok {
			releases = append(releases, func() {
				if _, err := (engine.Mutex{Conn: node}).Release(ctx, s); err != nil && !engine.Refused(err) {
					p.leftovers[i].add(s)
				}
			})
		}
	}
	lifecycle.Together(p.clk, len(releases), func(i int) { releases[i]() })
}
