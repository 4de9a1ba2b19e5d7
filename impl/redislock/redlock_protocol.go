package redislock

import (
	"context"
	"fmt"
	"hash/fnv"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"
)

// redlock implements engine.Protocol over several servers.
type redlock struct {
	nodes     []engine.Conn
	clk       clock.Clock
	poll      time.Duration
	timeout   time.Duration
	leftovers []leftovers // by server
	// restoring is set in the copy that serves one id.
	restoring *restoring
}

// ForOneID returns the protocol for the requests of one id.
func (p *redlock) ForOneID() engine.Protocol {
	one := *p
	one.restoring = new(restoring)
	return &one
}

func (p *redlock) quorum() int { return len(p.nodes)/2 + 1 }

// Grant asks all servers. Without a majority it releases the lock on all of them at once.
func (p *redlock) Grant(ctx context.Context, s engine.Spec) (engine.Outcome, error) {
	v := p.ask(ctx, s, func(n engine.Mutex, ctx context.Context, s engine.Spec) (bool, error) {
		if err := n.Conn.Admit(ctx, s); err != nil {
			return false, err
		}
		out, err := n.Grant(ctx, s)
		return out.Granted, err
	})
	switch {
	case v.yes >= p.quorum():
		return engine.Outcome{Granted: true}, nil
	case ctx.Err() != nil:
		return engine.Outcome{}, ctx.Err()
	case v.yes+v.no < p.quorum() && v.yes+v.unanswered() >= p.quorum():
		return engine.Outcome{}, v.failure(ctx, p.quorum()) // it may have the lock: the caller cleans up
	}
	// A key on an unreachable server expires with its TTL. It blocks nobody while a
	// majority is reachable.
	undone := p.ask(context.WithoutCancel(ctx), s, engine.Mutex.Release)
	out := engine.Outcome{NeedsNewID: undone.unanswered() > 0}
	if out.NeedsNewID {
		p.abandon(s, undone)
	}
	p.sweep(ctx, undone)
	if v.yes+v.no < p.quorum() {
		return out, &quorumError{votes: v, quorum: p.quorum(), undone: true}
	}
	return out, nil
}

// Renew needs a majority. Only then does it put the key back where it is missing.
func (p *redlock) Renew(ctx context.Context, s engine.Spec) (bool, error) {
	v := p.ask(ctx, s, engine.Mutex.Renew)
	held, err := p.byQuorum(ctx, v)
	if held {
		p.restore(ctx, s, v)
	} else if err == nil {
		p.restoring.end(ctx)
	}
	return held, err
}

// Release is sent to all servers.
func (p *redlock) Release(ctx context.Context, s engine.Spec) (bool, error) {
	p.restoring.end(ctx)
	v := p.ask(ctx, s, engine.Mutex.Release)
	p.abandon(s, v)
	return p.byQuorum(ctx, v)
}

// nodeRequest sends one request to one server, and returns its vote.
type nodeRequest func(engine.Mutex, context.Context, engine.Spec) (bool, error)

// byQuorum reports whether a majority voted yes. It returns an error if that depends on
// the servers that did not reply.
func (p *redlock) byQuorum(ctx context.Context, v votes) (bool, error) {
	switch {
	case v.yes >= p.quorum():
		return true, nil
	case v.yes+len(v.errs) >= p.quorum():
		return false, v.failure(ctx, p.quorum())
	}
	return false, nil
}

// votes are the replies of all servers to one request.
type votes struct {
	yes, no int
	errs    []error
	// lacking are the servers that said no, or that had closed the connection, as a restart does.
	lacking []int
	// failed are the servers of errs.
	failed []int
}

// unanswered counts the servers that may have executed the request without replying.
func (v votes) unanswered() int { return len(v.errs) - slicex.Count(v.errs, engine.ChangedNothing) }

// ask sends a request to all servers concurrently. It waits for every reply or timeout,
// because a request in flight could be executed after the one that undoes it.
func (p *redlock) ask(ctx context.Context, s engine.Spec, send nodeRequest) votes {
	s.Timeout = p.nodeTimeout(s.TTL)
	yes := make([]bool, len(p.nodes))
	errs := make([]error, len(p.nodes))
	lifecycle.Together(p.clk, len(p.nodes), func(i int) { yes[i], errs[i] = send(engine.Mutex{Conn: p.nodes[i]}, ctx, s) })
	var v votes
	for i := range p.nodes {
		if !yes[i] && (errs[i] == nil || hungUp(errs[i])) {
			v.lacking = append(v.lacking, i)
		}
		switch {
		case errs[i] != nil:
			v.failed = append(v.failed, i)
			v.errs = append(v.errs, fmt.Errorf("server %d: %w", i+1, errs[i]))
		case yes[i]:
			v.yes++
		default:
			v.no++
		}
	}
	return v
}

// nodeTimeout bounds the request to one server. See [NewRedlock].
func (p *redlock) nodeTimeout(ttl time.Duration) time.Duration {
	if p.timeout > 0 {
		return min(p.timeout, ttl/3)
	}
	return min(max(ttl/nodeTimeoutDivisor, minNodeTimeout), maxNodeTimeout, ttl/3)
}

// RetryAfter returns the poll interval with jitter. It hashes the owner and the time, so
// that it needs no random source.
func (p *redlock) RetryAfter(_ context.Context, s engine.Spec, _ engine.Outcome) (time.Duration, error) {
	h := fnv.New64a()
	fmt.Fprint(h, s.Owner, p.clk.Now().UnixNano())
	return p.poll/2 + time.Duration(h.Sum64()%uint64(p.poll)), nil
}

// quorumError means that too few servers replied. It does not wrap their errors, because
// a fact about one server, such as engine.ErrNotSent, would seem to apply to all.
type quorumError struct {
	votes
	quorum int
	// ctx is the error of the caller's context, if it has ended.
	ctx error
	// undone means that the grant cannot have reached a majority, and was released.
	undone bool
}

// ChangedNothing implements engine.PartialError.
func (e *quorumError) ChangedNothing() bool { return e.undone || e.yes+e.unanswered() == 0 }

// Retryable implements engine.PartialError.
func (e *quorumError) Retryable(transient func(error) bool) bool {
	return e.yes+e.no+slicex.Count(e.errs, transient) >= e.quorum
}

func (v votes) failure(ctx context.Context, quorum int) error {
	return &quorumError{votes: v, quorum: quorum, ctx: ctx.Err()}
}

// Unwrap returns the error of the caller's context, or nil.
func (e *quorumError) Unwrap() error { return e.ctx }

// Error implements error.
func (e *quorumError) Error() string {
	causes := slicex.Map(e.errs, error.Error)
	return fmt.Sprintf("no majority of the servers answered (%d yes, %d no, %d without an answer, %d needed): %s",
		e.yes, e.no, len(e.errs), e.quorum, strings.Join(causes, "; "))
}
