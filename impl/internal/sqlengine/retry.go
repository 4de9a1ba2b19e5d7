package sqlengine

import (
	"context"
	"math/rand/v2"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// maxTries limits how often a request is sent after transient errors: a deadlock, or a
// row that another client's statement has locked.
const maxTries = 4

// Backoff yields pauses that double from Min up to Max. Each is jittered over the upper
// half of its length.
type Backoff struct {
	Min, Max time.Duration
	// Rand returns a number in [0, 1). Nil means math/rand/v2.
	Rand func() float64

	last time.Duration
}

// Next returns the next pause.
func (b *Backoff) Next() time.Duration {
	if b.Rand == nil {
		b.Rand = rand.Float64
	}
	b.last = min(max(2*b.last, b.Min), b.Max)
	return b.last/2 + time.Duration(b.Rand()*float64(b.last/2))
}

func (e *Engine) backoff() *Backoff {
	return &Backoff{Min: e.cfg.PollMin, Max: e.cfg.PollMax, Rand: e.cfg.Rand}
}

// Retry calls request up to tries times, with pauses in between, while its error is
// retryable. It returns the last result.
func Retry[T any](
	ctx context.Context, clk clock.Clock, pause *Backoff, tries int,
	retryable func(error) bool, request func(context.Context) (T, error),
) (T, error) {
	for try := 1; ; try++ {
		v, err := request(ctx)
		if err == nil || try >= tries || !retryable(err) {
			return v, err
		}
		if clk.Sleep(ctx, pause.Next()) != nil {
			return v, err
		}
	}
}

// send runs one request for a lease, with a timeout and retries.
func send[T any](ctx context.Context, e *Engine, spec LeaseSpec, request func(context.Context) (T, error)) (T, error) {
	ctx, cancel := e.clk.WithTimeout(ctx, lifecycle.RequestTimeout(e.cfg.RequestTimeout, spec.TTL))
	defer cancel()
	return sendToTable(ctx, e, request)
}

// sendToTable pins the table, and then runs request with retries.
func sendToTable[T any](ctx context.Context, e *Engine, request func(context.Context) (T, error)) (result T, err error) {
	if err := e.cfg.Server.Table.Pin(ctx); err != nil {
		return result, NoEffect(err)
	}
	err = OnPrimary(ctx, e.cfg.Server.DB, func() (err error) {
		result, err = Retry(ctx, e.clk, e.backoff(), maxTries, e.transient, request)
		return err
	})
	return result, err
}

// Do runs a request that belongs to no lease, such as a clean-up. It applies the request
// timeout and retries transient errors.
func (e *Engine) Do(ctx context.Context, request func(context.Context) (int64, error)) (int64, error) {
	ctx, cancel := e.clk.WithTimeout(ctx, e.cfg.RequestTimeout)
	defer cancel()
	n, err := sendToTable(ctx, e, request)
	if err == nil {
		e.keeper.Reached()
	}
	return n, err
}

// transient reports whether a request can be repeated as it is.
func (e *Engine) transient(err error) bool { return e.class(err).Transient() && !hadEffect(err) }

func (e *Engine) class(err error) dialect.Class { return e.cfg.Dialect.Class(err) }
