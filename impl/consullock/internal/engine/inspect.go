package engine

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Inspect implements lock.Inspector for the lock named key.
func (en *Engine) Inspect(ctx context.Context, key string, t Target) (lock.State, error) {
	entries, err := en.held(ctx, key, t)
	var state lock.State
	for _, e := range entries {
		state.Holders = append(state.Holders, lock.Holder{
			ID: holderID(e), Owner: e.Owner, Token: lock.Token(e.Index), HasToken: true, Detail: "session " + e.Session,
		})
	}
	return state, en.keeper.Describe("inspect", key, err)
}

// Free implements lock.Inspector. It deletes the holder's key and keeps its session,
// which may carry other locks.
func (en *Engine) Free(ctx context.Context, key string, t Target, h lock.Holder) error {
	entries, err := en.held(ctx, key, t)
	if i := slices.IndexFunc(entries, func(e Entry) bool { return holderID(e) == h.ID }); i >= 0 {
		return en.keeper.Describe("free", key, en.remove(ctx, entries[i]))
	}
	return en.keeper.Describe("free", key, cmp.Or(err, lock.ErrNotHeld))
}

func (en *Engine) remove(ctx context.Context, e Entry) error {
	ctx, cancel := en.withTimeout(ctx, en.cfg.TTL)
	defer cancel()
	freed, err := en.backend.Unlock(ctx, KeyVersion{e.Key, e.Index}, Contender{})
	switch {
	case isAmbiguous(err):
		return unknown(err)
	case err == nil && !freed:
		return lock.ErrNotHeld
	}
	return err
}

// held returns the keys of t that a session holds.
func (en *Engine) held(ctx context.Context, key string, t Target) ([]Entry, error) {
	if err := checkKey(key); err != nil {
		return nil, err
	}
	ctx, cancel := en.withTimeout(ctx, en.cfg.TTL)
	defer cancel()
	entries, err := t.Entries(ctx, en.backend)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(entries, func(e Entry) bool { return e.Session == "" }), nil
}

func holderID(e Entry) string { return fmt.Sprintf("%s@%d", e.Key, e.Index) }
