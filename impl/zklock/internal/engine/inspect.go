package engine

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// Inspect implements lock.Inspector for the queue that turn serves.
func (e *Engine) Inspect(ctx context.Context, turn Turn, key string) (lock.State, error) {
	t, err := e.visit(ctx, turn, key)
	var state lock.State
	if err == nil {
		state, err = e.survey(ctx, t)
	}
	return state, e.keeper.Describe("inspect", key, err)
}

// visit returns a ticket without a node, once the server has caught up with its leader.
func (e *Engine) visit(ctx context.Context, turn Turn, key string) (*Ticket, error) {
	if err := checkKey(key); err != nil {
		return nil, err
	}
	if e.closed.Load() {
		return nil, lock.ErrClosed
	}
	t := &Ticket{parent: e.queuePath(key), turn: turn}
	_, err := request(ctx, e, t, func(ctx context.Context) (none, error) { return none{}, e.conn.Sync(ctx, t.parent) })
	return t, err
}

// survey divides the queue into holders and waiters.
func (e *Engine) survey(ctx context.Context, t *Ticket) (lock.State, error) {
	state := lock.State{WaitersKnown: true}
	q, err := e.list(ctx, t)
	if err != nil {
		return lock.State{}, err
	}
	passed := make(map[string]bool)
	for i, x := range q {
		turn := t.turn
		if x.Kind == Read {
			turn = Reader{}
		}
		if !turn.Next(q, i, passed).granted() {
			state.Waiters = append(state.Waiters, x.Name)
			continue
		}
		h := lock.Holder{ID: x.Name}
		h.Owner, _ = idOf(x.Name, x.Kind)
		switch n, err := e.get(ctx, t, t.Sibling(x.Name)); {
		case err == nil:
			passed[x.Name] = len(n.Data) > 0
			h.Token, h.HasToken, h.Detail = lock.Token(n.Czxid), true, fmt.Sprintf("session %#x", uint64(n.Owner))
		case !errors.Is(err, zkconn.ErrNoNode): // else it has left since the list was made
			return lock.State{}, err
		}
		state.Holders = append(state.Holders, h)
	}
	return state, nil
}

// Free implements lock.Inspector for the queue that turn serves.
func (e *Engine) Free(ctx context.Context, turn Turn, key string, h lock.Holder) error {
	t, err := e.visit(ctx, turn, key)
	if err == nil {
		err = e.evict(ctx, t, h)
	}
	if errors.Is(err, zkconn.ErrNoNode) {
		err = lock.ErrNotHeld
	}
	return e.keeper.Describe("free", key, err)
}

// evict deletes a holder's node. The token tells it from a later node of the same
// name, which other libraries can make after the queue was deleted.
func (e *Engine) evict(ctx context.Context, t *Ticket, h lock.Holder) error {
	if strings.Contains(h.ID, "/") || len(parse([]string{h.ID}, t.turn.Kinds())) == 0 {
		return fmt.Errorf("%w: %q names no node of this lock", lock.ErrNotHeld, h.ID)
	}
	t.name = h.ID
	n, err := e.get(ctx, t, t.path())
	if err != nil {
		return err
	}
	if h.HasToken && h.Token != lock.Token(n.Czxid) {
		return lock.ErrNotHeld
	}
	_, err = once(ctx, e, func(ctx context.Context) (none, error) { return none{}, e.conn.Delete(ctx, t.path()) })
	if err != nil && !changedNothing(err) {
		return fmt.Errorf("%w: %w", lock.ErrUnknownOutcome, err)
	}
	return err
}
