package sqlengine

import (
	"context"
	"errors"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// acquire repeats the attempt until it is granted. The pauses grow and are random,
// so waiters that were refused together do not come back together; news of a
// release ends a pause. The waiter joins before its first attempt, or it would
// miss a release between the refusal and the pause.
func (r *request) acquire(ctx context.Context, call *lifecycle.Call) (lease *Lease, err error) {
	e := r.engine
	q := e.waiting.join(r.claim.Key)
	defer func() { e.waiting.leave(r.claim.Key, q, lease != nil) }()
	pause := *e.backoff()
	for {
		lease, err = r.attempt(ctx, call)
		switch {
		case err == nil:
			return lease, nil
		case errors.Is(err, lock.ErrHeld), errors.Is(err, lifecycle.ErrTooLate), e.passing(err):
		case ctx.Err() == nil && Outage(e.keeper, e.cfg.Dialect, err):
			call.Outage(err)
			r = r.after(err)
		default:
			return nil, err
		}
		ctx = call.Waiting()
		switch woken := e.waiting.pause(ctx, q, pause.Next()); {
		case woken == nil:
			pause = *e.backoff()
		case errors.Is(woken, clock.ErrTimeout):
		case errors.Is(err, lock.ErrHeld):
			return nil, woken // the call adds lock.ErrHeld
		default:
			return nil, fmt.Errorf("%w: %w", err, woken)
		}
	}
}

// after returns the request to use after a failure. If a clean-up may still be on
// its way, the request gets a new identity, which that clean-up cannot release.
func (r *request) after(err error) *request {
	if r.ChangedNothing(err) {
		return r
	}
	next := *r
	next.claim.ID = r.engine.cfg.NewOwner()
	if r.claim.Owner == r.claim.ID {
		next.claim.Owner = next.claim.ID
	}
	return &next
}
