package handle

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/internal/urlopt"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Register is lock.Register for an opener that returns a client of [New]. That client
// applies the URL's prefix, and keeps its credentials out of errors and events. The scheme
// accepts the parameters of urlopt.Common.
func Register(scheme string, open lock.Opener) {
	lock.Register(scheme, func(ctx context.Context, a lock.Address) (lock.Client, error) {
		prefix := a.Params.String("prefix", "")
		warning, err := urlopt.Common(a)
		if err != nil {
			return nil, err
		}
		c, err := open(ctx, a)
		if err != nil {
			return nil, err
		}
		h := of(c)
		h.address, h.prefix = a, prefix
		h.warning.Err = cmp.Or(h.warning.Err, warning)
		if err := h.checkPrefix(ctx); err != nil {
			return Fail(err, c.Close)
		}
		return c, nil
	})
}

// checkPrefix lets the backend validate a prefixed key. That sends nothing: every locker
// checks the key before the context, which is cancelled here. The key is a digit because
// raw session locks accept only numbers.
func (h *Handle) checkPrefix(ctx context.Context) error {
	if h.prefix == "" {
		return nil
	}
	ctx, cancel := context.WithCancel(ctx)
	cancel()
	if _, err := h.locker.TryAcquire(ctx, h.backendKey("1")); errors.Is(err, lock.ErrInvalid) {
		return fmt.Errorf("prefix=%s gives no valid key: %w", h.prefix, err)
	}
	return nil
}

// Warn attaches a warning about the URL to a client of [New]. The warning may be nil.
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

// backendKey returns the backend's name for key. An empty key stays invalid.
func (h *Handle) backendKey(key string) string {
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
