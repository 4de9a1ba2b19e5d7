package redislock

import (
	"context"
	"errors"
	"io"
	"slices"
	"sync"
	"syscall"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"
)

// The pause between two tries of a restore is minRestorePause, plus the time since the first try
// divided by restorePauseDivisor. That makes about 180 tries in 10 s.
const (
	minRestorePause     = time.Millisecond
	restorePauseDivisor = 32
)

const (
	// maxRestoreFailures is the number of unanswered tries in a row after which a restore gives up on a server.
	maxRestoreFailures = 8
	// slowFactor stretches the time limit after a failure, which has probably cost the connection.
	slowFactor = 5
)

// A gap is a server that may lack the holder's key.
type gap struct {
	node     engine.Conn
	failures int // in a row
	filled   bool
}

func (g *gap) settled() bool { return g.filled || g.failures >= maxRestoreFailures }

// restore puts the key of a held lock back on the servers that did not confirm a renewal, and replaces the previous
// restore. Every failing attempt of a waiter has the key there for a moment, and a server that has just restarted
// is slow. So restore goes on in the background, for at most a third of the TTL.
func (p *redlock) restore(ctx context.Context, s engine.Spec, renewal votes) {
	ctx = context.WithoutCancel(ctx) // a silent server may have used up the renewal's time
	run := &restoreRun{stop: p.clk.NewEvent(), done: p.clk.NewEvent()}
	if !p.restoring.begin(ctx, run) {
		return
	}
	began := p.clk.Now()
	var gaps []*gap
	for _, i := range renewal.lacking {
		gaps = append(gaps, &gap{node: p.nodes[i]})
	}
	p.putBack(ctx, s, gaps)
	for _, i := range renewal.failed {
		if !slices.Contains(renewal.lacking, i) { // a silent server must not hold up the renewal again
			gaps = append(gaps, &gap{node: p.nodes[i], failures: 1})
		}
	}
	gaps = slices.DeleteFunc(gaps, (*gap).settled)
	if len(gaps) == 0 {
		run.done.Set()
		return
	}
	p.clk.Go(func() {
		defer run.done.Set()
		for ; len(gaps) > 0; gaps = slices.DeleteFunc(gaps, (*gap).settled) {
			elapsed := p.clk.Now().Sub(began)
			if elapsed >= s.TTL/3 || run.stop.Wait(ctx, minRestorePause+elapsed/restorePauseDivisor) == nil {
				return
			}
			p.putBack(ctx, s, gaps)
			if slices.ContainsFunc(gaps, func(g *gap) bool { return g.filled }) && p.freedByOthers(ctx, s) {
				p.ask(ctx, s, engine.Mutex.Release)
				return
			}
		}
	})
}

// putBack tries once to fill each gap. It takes the key for a moment and then renews it, so that a request
// which arrives after its timeout, and perhaps after the release, leaves nothing that lasts.
func (p *redlock) putBack(ctx context.Context, s engine.Spec, gaps []*gap) {
	lifecycle.Together(p.clk, len(gaps), func(i int) {
		g, n := gaps[i], engine.Mutex{Conn: gaps[i].node}
		s := s
		s.Timeout = min(p.nodeTimeout(s.TTL), s.TTL/10)
		if g.failures > 0 {
			s.Timeout = min(slowFactor*s.Timeout, s.TTL/10)
		}
		moment := s
		moment.TTL = 2 * s.Timeout
		var out engine.Outcome
		err := n.Conn.Admit(ctx, s)
		if err == nil {
			out, err = n.Grant(ctx, moment)
		}
		if err == nil && (out.Granted || g.failures > 0) { // after a failure, the key may be the holder's already
			g.filled, err = n.Renew(ctx, s)
		}
		if err != nil {
			g.failures++
		} else {
			g.failures = 0
		}
	})
}

// freedByOthers reports whether a majority no longer has the key, as after a ReleaseAs.
func (p *redlock) freedByOthers(ctx context.Context, s engine.Spec) bool {
	v := p.ask(ctx, s, func(n engine.Mutex, ctx context.Context, s engine.Spec) (bool, error) {
		owner, err := n.Conn.Do(ctx, s, "GET", s.Key).Text()
		if errors.Is(err, redis.Nil) {
			return false, nil
		}
		return owner == s.Owner, err
	})
	return v.no >= p.quorum()
}

// restoreRun is one restore. It sets done when it has ended.
type restoreRun struct{ stop, done clock.Event }

// finish stops the restore, if there is one, and waits for its requests.
func (r *restoreRun) finish(ctx context.Context) {
	if r != nil && !r.done.IsSet() {
		r.stop.Set()
		_ = r.done.Wait(ctx, clock.NoLimit) // the requests have timeouts
	}
}

// restoring keeps a lease's restores apart from each other and from its release.
type restoring struct {
	mu     sync.Mutex
	ended  bool
	latest *restoreRun
}

// begin reports whether run may start, and if so finishes the previous restore.
func (r *restoring) begin(ctx context.Context, run *restoreRun) bool {
	r.mu.Lock()
	if r.ended {
		r.mu.Unlock()
		return false
	}
	previous := r.latest
	r.latest = run
	r.mu.Unlock()
	previous.finish(ctx)
	return true
}

// end forbids further restores, and finishes the latest.
func (r *restoring) end(ctx context.Context) {
	r.mu.Lock()
	r.ended = true
	latest := r.latest
	r.mu.Unlock()
	latest.finish(ctx)
}

// hungUp reports whether the server had closed the connection.
func hungUp(err error) bool {
	return errors.Is(err, io.EOF) || errors.Is(err, syscall.ECONNRESET) || errors.Is(err, syscall.EPIPE)
}
