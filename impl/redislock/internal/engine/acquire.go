package engine

import (
	"context"
	"errors"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Lease implements lock.Lease and lock.Renewer.
type Lease struct {
	*lifecycle.Lease
	requests *requests
}

// SpecOf returns the Spec with which l was granted. It is not a method, because the
// antipatterns export the methods of Lease.
func SpecOf(l *Lease) Spec { return l.requests.spec }

// acquire runs one Acquire or TryAcquire, which differ in waitsThrough and get.
func (l *Locker) acquire(
	ctx context.Context, key string, opts []lock.Option,
	waitsThrough func(error) bool, get func(*acquisition, context.Context) error,
) (lock.Lease, error) {
	req := lock.NewRequest(opts...)
	s, err := l.NewSpec(key, req)
	if err != nil {
		return nil, l.keeper.Describe("acquire", key, err)
	}
	a := &acquisition{locker: l, requests: l.newRequests(s)}
	granted, err := l.keeper.Acquire(ctx, key, req, waitsThrough, func(call *lifecycle.Call) (*lifecycle.Lease, error) {
		a.Call = call
		err := get(a, ctx)
		return a.lease, err
	})
	if err != nil {
		return nil, err
	}
	lease := &Lease{granted, a.requests}
	if l.kind.Watchdog != nil && !s.Fixed {
		lease.OnEnd(l.kind.Watchdog(lease, lock.Renewal{Every: l.cfg.renewEvery(s.TTL), Timeout: s.Timeout}))
	}
	if l.kind.Wrap != nil {
		return l.kind.Wrap(lease), nil
	}
	return lease, nil
}

// acquisition is one call of Acquire or TryAcquire. It implements target.
type acquisition struct {
	*lifecycle.Call
	locker   *Locker
	requests *requests
	lease    *lifecycle.Lease
	refused  bool // the server has refused the current id at least once
}

// attempt tries once to take the lock.
func (a *acquisition) attempt(ctx context.Context) (err error) {
	a.lease, err = a.Attempt(ctx, a.requests, a.terms())
	return err
}

// wait retries until it has the lock.
func (a *acquisition) wait(ctx context.Context) error {
	enqueues := a.locker.kind.GrantEnqueues
	a.requests.spec.Queued = enqueues
	err := a.locker.await(ctx, a)
	if err != nil && enqueues && a.refused && !a.requests.last.NeedsNewID {
		_, _ = a.Withdraw(ctx, a.requests, a.terms()) // leaves the queue; the Call records a failure
	}
	return err
}

func (a *acquisition) terms() lifecycle.Terms {
	s := a.spec()
	t := lifecycle.Terms{Owner: s.Owner, TTL: s.TTL, Drift: s.Drift, Timeout: s.Timeout}
	if !s.Fixed && a.locker.kind.Watchdog == nil {
		t.RenewEvery = a.locker.cfg.renewEvery(s.TTL)
	}
	return t
}

func (a *acquisition) spec() Spec { return a.requests.spec }

func (a *acquisition) try(ctx context.Context) (done bool, err error) {
	if a.requests.last.NeedsNewID {
		a.requests = a.locker.newRequests(a.locker.withNewID(a.spec()))
		a.refused = false
	}
	err = a.attempt(ctx)
	if errors.Is(err, lock.ErrHeld) || errors.Is(err, lifecycle.ErrTooLate) {
		a.refused = true
		return false, nil
	}
	return err == nil, err
}

func (a *acquisition) retryAfter(ctx context.Context) (time.Duration, error) {
	if p, ok := a.requests.protocol.(retryTimer); ok {
		return p.RetryAfter(ctx, a.spec(), a.requests.last)
	}
	return UntilExpired(a.requests.last.PTTL), nil
}

// requests binds a protocol to one Spec, for lifecycle.Call.Attempt.
type requests struct {
	locker   *Locker
	protocol Protocol
	spec     Spec
	last     Outcome // of the latest Grant
}

func (l *Locker) newRequests(s Spec) *requests {
	r := &requests{locker: l, protocol: l.kind.Protocol, spec: s}
	if p, ok := r.protocol.(stateful); ok {
		r.protocol = p.ForOneID()
	}
	return r
}

func (r *requests) Grant(ctx context.Context) (_ lifecycle.Answer, err error) {
	if servers := r.locker.servers; len(servers) == 1 { // a Redlock admits each server as it asks it
		if err := servers[0].Admit(ctx, r.spec); err != nil {
			return lifecycle.Answer{}, err
		}
	}
	r.last, err = r.protocol.Grant(ctx, r.spec)
	if Aborted(err) {
		err = r.undo(ctx, err)
	}
	if r.last.Granted || err != nil && !ChangedNothing(err) {
		r.last.NeedsNewID = true
	}
	return lifecycle.Answer{Granted: r.last.Granted, Token: r.last.Token, HasToken: r.last.HasToken}, err
}

// undo reverts the writes of an aborted grant. Unlike an unanswered request, that grant
// cannot arrive later, so any reply to the release settles it.
func (r *requests) undo(ctx context.Context, aborted error) error {
	if _, err := r.Release(ctx); err != nil {
		return aborted
	}
	return undone{aborted}
}

func (r *requests) Renew(ctx context.Context) (bool, error) { return r.protocol.Renew(ctx, r.spec) }

func (r *requests) Release(ctx context.Context) (bool, error) { return r.protocol.Release(ctx, r.spec) }

func (r *requests) ChangedNothing(err error) bool { return ChangedNothing(err) }
