package etcdlock

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
)

// caller sends requests that are bounded in time.
type caller struct {
	store   Store
	clk     clock.Clock
	keeper  *lifecycle.Keeper
	timeout time.Duration // of one attempt
	hasty   bool          // it does not wait for a connection to come back
}

// insist repeats a request until it is answered, for two timeouts at most, so that a
// silently lost answer is asked for once more. The request must be safe to repeat.
// sure is false if a failed attempt may have been carried out.
func (c caller) insist(ctx context.Context, request func(context.Context) error) (sure bool, err error) {
	within := 2 * c.timeout
	end := c.clk.Now().Add(within)
	var cause error
	for sure = true; ctx.Err() == nil && c.timeout > 0; c.timeout = min(c.timeout, end.Sub(c.clk.Now())) {
		switch err = c.once(ctx, request); {
		case answered(err):
			return sure, err
		case errors.Is(err, errFull): // it lasts until an operator acts
			return false, err
		case errors.Is(err, errNotSent) && c.hasty:
			return sure, fmt.Errorf("%w: %w", errOutage, err)
		case !changedNothing(err):
			sure = false
		}
		if !errors.Is(err, context.DeadlineExceeded) { // the caller would take it for its own
			cause = err
		}
		_ = c.clk.Sleep(ctx, min(retryPause, end.Sub(c.clk.Now()))) // the loop checks ctx
	}
	switch {
	case ctx.Err() != nil:
		return sure, ctx.Err()
	case cause == nil:
		return sure, fmt.Errorf("%w within %v", errOutage, within)
	}
	return sure, fmt.Errorf("%w within %v: %w", errOutage, within, cause)
}

// once sends a request with a limit on its time.
func (c caller) once(ctx context.Context, request func(context.Context) error) error {
	ctx, cancel := c.clk.WithTimeout(ctx, c.timeout)
	defer cancel()
	return request(ctx)
}

// txn insists on a transaction.
func (c caller) txn(ctx context.Context, txn Txn) (res Result, sure bool, err error) {
	sure, err = c.insist(ctx, func(ctx context.Context) (err error) {
		if client, ok := c.store.(*client); ok {
			if err := client.connected(ctx); err != nil {
				return err
			}
		}
		res, err = c.store.Txn(ctx, txn)
		return err
	})
	return res, sure, err
}
