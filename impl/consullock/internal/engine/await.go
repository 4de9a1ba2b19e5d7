package engine

import (
	"context"
	"errors"
	"net"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// retryPause follows a failed request, or an index that went backwards.
const retryPause = 100 * time.Millisecond

// waiting reports that the call has to wait, and returns the context to wait with.
func (x *call) waiting() context.Context {
	x.ctx = x.life.Waiting()
	return x.ctx
}

// await returns the free places as soon as there are any. TryAcquire looks once.
// A server that has never answered gets one TTL to come up.
func (x *call) await() ([]Place, error) {
	var since uint64
	patience := x.clk.Now().Add(x.cfg.TTL)
	for {
		places, index, err := x.look(since)
		switch {
		case err != nil:
			_, unknownHost := errors.AsType[*net.DNSError](err)
			since, err = 0, x.sitOut(err, !unknownHost && !x.clk.Now().After(patience))
		case len(places) > 0:
			return places, nil
		case !x.waits:
			err = lock.ErrHeld
		default:
			x.held()
			ctx := x.waiting()
			if since = x.target.Follow(since, index); since == 0 {
				err = x.clk.Sleep(ctx, retryPause)
			}
		}
		if err != nil {
			return nil, err
		}
	}
}

// sitOut pauses after a failure that may pass, and returns any other. Unless the
// call is patient, it does not wait for a server that has never answered.
func (x *call) sitOut(err error, patient bool) error {
	known := x.reached.Load() || errors.Is(err, errBusy)
	if !x.waits || x.ctx.Err() != nil || isFinal(err) || !known && !patient {
		return err
	}
	ctx := x.waiting()
	x.outage(err)
	return x.clk.Sleep(ctx, retryPause)
}

func (x *call) look(since uint64) ([]Place, uint64, error) {
	if err := x.resume(); err != nil {
		return nil, 0, err
	}
	q := Lookup{Owner: x.owner, Since: since, Wait: x.cfg.Wait}
	limit := x.cfg.requestTimeout(x.cfg.TTL)
	if since > 0 {
		// The server adds up to a sixteenth to the time that it waits.
		limit += q.Wait + q.Wait/16
	}
	ctx, cancel := x.clk.WithTimeout(x.ctx, limit)
	defer cancel()
	places, index, err := x.target.Look(ctx, x.backend, q)
	if err == nil {
		x.reached.Store(true)
		x.life.Answered()
	}
	return places, index, err
}

// resume frees a key that the call took just before an outage. The call would
// otherwise wait for its own abandoned session to expire.
func (x *call) resume() error {
	h := x.unsettled
	if h == nil {
		return nil
	}
	taken, err := h.settle(x.ctx)
	if taken {
		err = h.undo(x.ctx)
	}
	if err != nil {
		return err
	}
	if h.session.grant.Err() != nil {
		x.destroy(x.ctx, h.session)
	}
	x.unsettled = nil
	return nil
}
