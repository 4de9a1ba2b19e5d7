package handle

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Register is lock.Register for an opener that returns a client of [New]. That client
// keeps the URL's credentials out of its errors and events.
func Register(scheme string, open lock.Opener) {
	lock.Register(scheme, func(ctx context.Context, a lock.Address) (lock.Client, error) {
		c, err := open(ctx, a)
		if err != nil {
			return nil, err
		}
		of(c).address = a
		return c, nil
	})
}

// of returns the Handle within a client of New.
func of(c lock.Client) *Handle { return c.(interface{ handle() *Handle }).handle() }

func (h *Handle) handle() *Handle { return h }

// redactEvents is a lock.Option. It must come after the caller's options.
func (h *Handle) redactEvents(r *lock.Request) {
	if observer := r.Observer; observer != nil {
		r.Observer = lock.ObserverFunc(func(ctx context.Context, e lock.Event) {
			e.Err = h.address.Redact(e.Err)
			observer.Observe(ctx, e)
		})
	}
}
