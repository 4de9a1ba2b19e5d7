package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// freeTries limits the attempts to free a key that stays taken.
const freeTries = 2

var errChanging = errors.New("the key changes all the time")

// lock asks for the key once.
func (h *hold) lock(ctx context.Context) (Outcome, error) {
	if err := ctx.Err(); err != nil {
		return Refused, fmt.Errorf("%w: %w", ErrNotSent, err)
	}
	ctx, cancel := h.en.withTimeout(ctx, h.session.ttl)
	defer cancel()
	index, outcome, err := h.en.backend.Lock(ctx, h.version, h.contender)
	if outcome == Granted {
		h.version.Index = index
	}
	if outcome == Granted || isAmbiguous(err) {
		h.trackKey()
	}
	return outcome, err
}

// tookKey reports whether an unanswered request took the key. It compares the owner,
// because all grants of a locker have the same session. A request that the key does
// not show may still be on its way, so its session is retired.
func (h *hold) tookKey(ctx context.Context) (bool, error) {
	e, err := h.read(ctx)
	if err == nil && h.contender.holds(e) {
		h.version.Index = e.Index
		return true, nil
	}
	h.en.retire(h.session)
	return false, unknown(err)
}

// abandon cleans up after an unanswered request. The error is lock.ErrUnknownOutcome
// if the request may have the key, or may still get it.
func (h *hold) abandon(ctx context.Context) error {
	taken, err := h.tookKey(ctx)
	if taken {
		defer h.leave(ctx)
		return h.undo(ctx)
	}
	h.leave(ctx)
	return cmp.Or(err, h.mayArrive())
}

// undo frees a key that was granted but has no lease.
func (h *hold) undo(ctx context.Context) error {
	if err := h.free(ctx); !errors.Is(err, lock.ErrNotHeld) {
		return unknown(err)
	}
	return nil
}

// mayArrive returns lock.ErrUnknownOutcome unless the session is gone, which makes
// a late request fail.
func (h *hold) mayArrive() error {
	if h.session.gone.Load() {
		return nil
	}
	return unknown(errors.New("the request may still arrive"))
}

func (h *hold) read(ctx context.Context) (Entry, error) {
	ctx, cancel := h.en.withTimeout(ctx, h.session.ttl)
	defer cancel()
	return h.en.backend.Get(ctx, h.version.Key)
}

// free frees the key of a grant. No other grant has the same index and session, so a
// request that arrives late, or twice, frees nobody else's. Without an answer it reads the key.
//
// It returns lock.ErrNotHeld if the key no longer belonged to the grant, and
// lock.ErrUnknownOutcome if that could not be found out. A session whose key may
// still be taken is retired, so that the key becomes free with it.
func (h *hold) free(ctx context.Context) error {
	v, cause := h.version, error(nil)
	for range freeTries {
		freed, err := h.unlock(ctx, v)
		if freed {
			return nil
		}
		if err != nil && !isAmbiguous(err) {
			h.en.retire(h.session)
			return err
		}
		e, failed := h.read(ctx)
		if failed != nil {
			cause = both(err, failed)
			break
		}
		if !h.contender.holds(e) {
			return h.afterUnlock(e, err)
		}
		v.Index, cause = e.Index, cmp.Or(err, errChanging)
	}
	h.en.retire(h.session)
	return unknown(cause)
}

// afterUnlock returns the result of an unlock that was refused or failed with err, given
// that the key e no longer belongs to the grant.
func (h *hold) afterUnlock(e Entry, err error) error {
	if e.Session == h.session.id {
		// Another grant of this locker has it, or somebody overwrote the owner. In
		// that case it becomes free with the session.
		h.en.retire(h.session)
	}
	if err == nil {
		return lock.ErrNotHeld
	}
	return nil // the request was applied, only its answer was lost
}

// unlock sends a release, and retries it within its timeout while the server is busy.
func (h *hold) unlock(ctx context.Context, v KeyVersion) (bool, error) {
	ctx, cancel := h.en.withTimeout(ctx, h.session.ttl)
	defer cancel()
	for {
		freed, err := h.en.backend.Unlock(ctx, v, h.contender)
		if !errors.Is(err, errBusy) || h.en.clk.Sleep(ctx, retryPause) != nil {
			return freed, err
		}
	}
}
