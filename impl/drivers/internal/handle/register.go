package handle

import (
	"context"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Register is lock.Register for an opener that returns a client of [New]. That client
// applies the URL's prefix, and keeps its credentials out of errors and events.
func Register(scheme string, open lock.Opener) {
	lock.Register(scheme, func(ctx context.Context, a lock.Address) (lock.Client, error) {
		prefix := a.Params.String("prefix", "")
		c, err := open(ctx, a)
		if err != nil {
			return nil, err
		}
		of(c).address, of(c).prefix = a, prefix
		return c, nil
	})
}

// Warn gives a new client of [New] a warning about its URL, which may be nil.
func Warn(c lock.Client, warning error) lock.Client {
	of(c).warning.Err = warning
	return c
}

// URLWarning returns the warning about the URL, or nil. It serves programs that
// inspect locks and so get no events.
func (h *Handle) URLWarning() error { return h.warning.Err }

// of returns the Handle within a client of New.
func of(c lock.Client) *Handle { return c.(interface{ handle() *Handle }).handle() }

func (h *Handle) handle() *Handle { return h }

// stored returns the backend's name for key. An empty key stays invalid.
func (h *Handle) stored(key string) string {
	if key == "" {
		return ""
	}
	return h.prefix + key
}

// translateEvents is a lock.Option. It must come after the caller's options.
func (h *Handle) translateEvents(r *lock.Request) {
	if observer := r.Observer; observer != nil {
		r.Observer = lock.ObserverFunc(func(ctx context.Context, e lock.Event) {
			e.Key, e.Err = strings.TrimPrefix(e.Key, h.prefix), h.address.Redact(e.Err)
			observer.Observe(ctx, e)
		})
	}
}

// withKey returns lease under the caller's key, which ReleaseAs and lock.LeaseFor expect.
func withKey(lease lock.Lease, key string) lock.Lease {
	l := &renamed{lease, key}
	if r, ok := lease.(lock.Renewer); ok {
		return &renewable{l, r}
	}
	return l
}

type renamed struct {
	lock.Lease
	key string
}

type renewable struct {
	*renamed
	lock.Renewer
}

// Key implements lock.Lease.
func (l *renamed) Key() string { return l.key }

// HandOver serves lock.HandOver.
func (l *renamed) HandOver() error { return lock.HandOver(l.Lease) }
