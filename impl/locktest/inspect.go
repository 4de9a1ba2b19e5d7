package locktest

import (
	"errors"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// inspecting runs a check with an operator's client and a lease of another client.
func inspecting(run func(*env, lock.Inspector, lock.Lease, lock.Holder)) func(*env) {
	return func(e *env) {
		operator, ok := e.client().(lock.Inspector)
		if !ok {
			fatalf("Inspects is declared, but the locker is not a lock.Inspector")
		}
		_, err := e.state(operator, 0)
		must(err)
		lease := e.mustAcquire(e.client(), key)
		s, err := e.state(operator, 1)
		must(err)
		run(e, operator, lease, s.Holders[0])
	}
}

// state inspects the lock and expects the given number of holders.
func (e *env) state(operator lock.Inspector, holders int) (lock.State, error) {
	s, err := operator.Inspect(e.ctx(), key)
	if err != nil || len(s.Holders) != holders {
		return s, fmt.Errorf("Inspect = %+v, %v, want %d holders", s, err, holders)
	}
	return s, nil
}

func inspectHolder(e *env, operator lock.Inspector, lease lock.Lease, h lock.Holder) {
	token, hasToken := lease.Token()
	switch {
	case h.ID == "", h.Owner != "" && h.Owner != lease.Owner():
		fatalf("Inspect shows %+v, want an ID, and owner %q or none", h, lease.Owner())
	case h.HasToken && hasToken && h.Token != token:
		fatalf("Inspect shows token %d, want %d", h.Token, token)
	case h.HasRemaining && (h.Remaining < 0 || h.Remaining > e.caps.TTL+e.caps.grace()):
		fatalf("Inspect shows %v left of a lease of %v", h.Remaining, e.caps.TTL)
	}
	must(e.release(lease))
	_, afterRelease := e.state(operator, 0)
	_, emptyKey := operator.Inspect(e.t.Context(), "")
	must(afterRelease, wantErr("Inspect with an empty key", emptyKey, lock.ErrInvalid))
}

func freeHolder(e *env, operator lock.Inspector, lease lock.Lease, h lock.Holder) {
	next := e.start(e.t.Context(), e.client(), key)
	err := e.eventually("Inspect lists the waiter, or reports that it cannot", waitLimit, func() bool {
		s, err := e.state(operator, 1)
		return err == nil && (!s.WaitersKnown || len(s.Waiters) == 1)
	})
	must(err)
	ctx := e.ctx()
	if err := operator.Free(ctx, key, h); err != nil {
		fatalf("Free = %w, want nil", err)
	}
	mustIn("after Free", next.granted(waitLimit))
	before, _ := lease.Token()
	if after, _ := next.lease.Token(); e.caps.Fencing && after <= before {
		fatalf("after Free: token %d came after %d", after, before)
	}
	mustIn("after Free", errors.Join(e.release(next.lease), e.awaitLoss(lease, e.lossLimit())))
	must(wantErr("Release after Free", lease.Release(ctx), lock.ErrNotHeld))
}

// staleFree takes the last two grants with one client. They may then share a
// session or a connection, which must not be all that identifies them.
func staleFree(e *env, operator lock.Inspector, lease lock.Lease, h lock.Holder) {
	ctx := e.ctx()
	must(e.release(lease), wantErr("Free of a free lock", operator.Free(ctx, key, h), lock.ErrNotHeld))
	l := e.client()
	for range 2 {
		next := e.mustAcquire(l, key)
		refused := wantErr("Free of an earlier grant", operator.Free(ctx, key, h), lock.ErrNotHeld)
		s, err := e.state(operator, 1)
		must(refused, err, e.release(next))
		h = s.Holders[0]
	}
}
