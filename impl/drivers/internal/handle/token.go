package handle

import (
	"context"
	"errors"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// A Raiser raises the token counter of a key, under its name in the backend.
type Raiser func(ctx context.Context, key string, floor lock.Token) (lock.Token, error)

// RaiseWith makes a client of [New] support [Handle.RaiseToken].
func RaiseWith(c lock.Client, raise Raiser) lock.Client {
	of(c).raise = raise
	return c
}

// RaiseToken is redislock.RaiseToken with the URL's prefix. On other backends the error is
// errors.ErrUnsupported.
func (h *Handle) RaiseToken(ctx context.Context, key string, floor lock.Token) (lock.Token, error) {
	if h.raise == nil {
		return 0, fmt.Errorf("raise the token of %q: %w", key, errors.ErrUnsupported)
	}
	counter, err := h.raise(ctx, h.backendKey(key), floor)
	return counter, h.address.Redact(err)
}
