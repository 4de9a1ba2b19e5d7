package engine

import (
	"context"
	"errors"
	"time"

	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// none is the result of a request that has none.
type none = struct{}

// request repeats a request until it is answered or ctx ends. Unless the ticket is
// patient, it tries for one request timeout: enough to reconnect, but not to sit
// out an outage.
func request[T any](ctx context.Context, e *Engine, t *Ticket, send func(context.Context) (T, error)) (T, error) {
	began := e.clk.Now()
	for sent := began; ; sent = e.clk.Now() {
		v, err := once(ctx, e, send)
		if err == nil || answered(err) {
			e.heard(t, sent)
			return v, err
		}
		if err := e.pause(ctx, t, began, err); err != nil {
			return v, err
		}
	}
}

// heard records the answer to a request.
func (e *Engine) heard(t *Ticket, sent time.Time) {
	if t.call == nil {
		return
	}
	t.call.Answered()
	t.contact = sent
	if s := e.conn.Session(); s.ID == t.session.ID {
		t.session = s // another server may have granted another timeout
		t.alive = e.sessionEnd(t, sent)
	}
}

// pause waits before a failed request, first sent at began, is repeated. It returns an
// error if the ticket gives up instead.
func (e *Engine) pause(ctx context.Context, t *Ticket, began time.Time, failure error) error {
	busy := errors.Is(failure, zkconn.ErrBusy)
	switch {
	case over(failure), errors.Is(failure, zkconn.ErrServerFailure), ctx.Err() != nil && errors.Is(failure, ctx.Err()):
		return failure
	case t.patient:
		ctx = t.Waiting()
		t.outage(failure)
	case busy, errors.Is(failure, zkconn.ErrNoServer), e.clk.Now().Sub(began) >= e.requestTimeout():
		return failure
	}
	if busy {
		return e.clk.Sleep(ctx, busyPause)
	}
	return e.clk.Sleep(ctx, retryPause)
}

// once bounds one request.
func once[T any](ctx context.Context, e *Engine, send func(context.Context) (T, error)) (T, error) {
	ctx, cancel := e.clk.WithTimeout(ctx, e.requestTimeout())
	defer cancel()
	return send(ctx)
}

// answered reports whether err is the server's final answer to a request.
func answered(err error) bool {
	return errors.Is(err, zkconn.ErrNoNode) || errors.Is(err, zkconn.ErrNodeExists) ||
		errors.Is(err, zkconn.ErrNotEmpty) || errors.Is(err, zkconn.ErrRefused) && !errors.Is(err, zkconn.ErrBusy)
}

// changedNothing reports whether err proves that a request had no effect.
func changedNothing(err error) bool {
	return answered(err) || errors.Is(err, zkconn.ErrBusy) || errors.Is(err, zkconn.ErrNoServer)
}

// over reports whether err says that another try is of no use.
func over(err error) bool {
	return errors.Is(err, zkconn.ErrClosed) || errors.Is(err, zkconn.ErrSessionExpired)
}

// requestTimeout leaves time for another request before the session ends.
func (e *Engine) requestTimeout() time.Duration {
	if s := e.conn.Session(); s.Timeout > 0 {
		return min(e.cfg.RequestTimeout, s.Timeout/3)
	}
	return e.cfg.RequestTimeout
}

func (e *Engine) children(ctx context.Context, t *Ticket) ([]string, error) {
	return request(ctx, e, t, func(ctx context.Context) ([]string, error) {
		return e.conn.Children(ctx, t.parent)
	})
}

func (e *Engine) get(ctx context.Context, t *Ticket, p string) (zkconn.Node, error) {
	return request(ctx, e, t, func(ctx context.Context) (zkconn.Node, error) {
		return e.conn.Get(ctx, p)
	})
}

func (e *Engine) set(ctx context.Context, t *Ticket, data string) error {
	_, err := request(ctx, e, t, func(ctx context.Context) (none, error) {
		return none{}, e.conn.Set(ctx, t.path(), []byte(data))
	})
	return err
}

func (e *Engine) delete(ctx context.Context, t *Ticket, p string) error {
	_, err := request(ctx, e, t, func(ctx context.Context) (none, error) {
		return none{}, e.conn.Delete(ctx, p)
	})
	return err
}
