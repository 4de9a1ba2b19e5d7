package lock

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

// Member is one of the locks of a [Multi].
type Member struct {
	Locker Locker
	// Name maps the key of the Multi to this member's key. Nil means the same key.
	Name func(key string) string
}

// Multi combines several locks, on one backend or many, and acquires all or none of them.
// It implements [Locker].
//
// It acquires the members in order, and renews earlier ones while it waits for the next.
// Multis that share members must list them in the same order, or they can deadlock.
type Multi struct {
	clk     clock.Clock
	members []Member
}

// NewMulti returns a Multi, or [ErrInvalid] without members. A nil clock means the real one.
func NewMulti(clk clock.Clock, members ...Member) (*Multi, error) {
	if len(members) == 0 {
		return nil, fmt.Errorf("multi lock: %w: it has no members", ErrInvalid)
	}
	for i, m := range members {
		if m.Locker == nil {
			return nil, fmt.Errorf("multi lock: %w: member %d has no Locker", ErrInvalid, i+1)
		}
	}
	return &Multi{clk: clock.Or(clk), members: members}, nil
}

// Acquire implements [Locker]. The options go to every member.
func (m *Multi) Acquire(ctx context.Context, key string, opts ...Option) (Lease, error) {
	return m.acquireAll(ctx, key, func(l Locker, key string) (Lease, error) { return l.Acquire(ctx, key, opts...) })
}

// TryAcquire implements [Locker]. Every member is tried once.
func (m *Multi) TryAcquire(ctx context.Context, key string, opts ...Option) (Lease, error) {
	return m.acquireAll(ctx, key, func(l Locker, key string) (Lease, error) { return l.TryAcquire(ctx, key, opts...) })
}

func (m *Multi) acquireAll(ctx context.Context, key string, acquire func(Locker, string) (Lease, error)) (Lease, error) {
	var got []Lease
	for i, member := range m.members {
		lease, err := acquire(member.Locker, member.key(key))
		if err != nil {
			return nil, m.abort(ctx, key, got, fmt.Errorf("member %d: %w", i+1, err))
		}
		got = append(got, lease)
	}
	l := newMultiLease(m.clk, key, got)
	if err := l.Err(); err != nil {
		return nil, m.abort(ctx, key, got, fmt.Errorf("%w: a member ended before the last was granted: %w", ErrNotAcquired, err))
	}
	return l, nil
}

func (m Member) key(whole string) string {
	if m.Name == nil {
		return whole
	}
	return m.Name(whole)
}

// abort releases the members acquired so far. A lease that has already ended is no error.
func (m *Multi) abort(ctx context.Context, key string, got []Lease, cause error) error {
	err := releaseAll(context.WithoutCancel(ctx), got, ErrNotHeld)
	if err != nil {
		cause = fmt.Errorf("%w; clean-up failed: %w", cause, err)
	}
	return fmt.Errorf("multi lock: acquire %q: %w", key, cause)
}

// releaseAll releases all leases in reverse order. It joins their errors, except ignore, in
// one line.
func releaseAll(ctx context.Context, leases []Lease, ignore error) (err error) {
	for i := len(leases) - 1; i >= 0; i-- {
		e := leases[i].Release(ctx)
		switch {
		case e == nil || ignore != nil && errors.Is(e, ignore):
		case err == nil:
			err = e
		default:
			err = fmt.Errorf("%w; %w", err, e)
		}
	}
	return err
}

// multiLease lasts as long as all of its members.
type multiLease struct {
	*Grant
	members []Lease
}

func newMultiLease(clk clock.Clock, key string, members []Lease) *multiLease {
	l := &multiLease{
		// It has no deadline of its own: it ends with the first member that ends.
		Grant:   NewGrant(clk, GrantInfo{Key: key, Owner: members[0].Owner()}),
		members: members,
	}
	ctx, cancel := context.WithCancel(context.Background())
	l.OnEnd(cancel)
	for _, m := range members {
		onEnd(ctx, m, func() { l.End(m.Err()) })
	}
	return l
}

// Deadline implements [Lease]: it returns the members' earliest deadline.
func (l *multiLease) Deadline() (first time.Time) {
	for _, m := range l.members {
		if d := m.Deadline(); !d.IsZero() && (first.IsZero() || d.Before(first)) {
			first = d
		}
	}
	return first
}

// Release implements [Lease]. It releases every member, even if some fail.
func (l *multiLease) Release(ctx context.Context) error {
	lost := !l.End(ErrReleased)
	err := releaseAll(ctx, l.members, nil)
	if lost && !errors.Is(err, ErrNotHeld) {
		err = alsoNotHeld(err)
	}
	if err != nil {
		return fmt.Errorf("multi lock: release %q: %w", l.Key(), err)
	}
	return nil
}

// alsoNotHeld adds [ErrNotHeld] to the error of a release, which may be nil.
func alsoNotHeld(err error) error {
	if err == nil {
		return ErrNotHeld
	}
	return fmt.Errorf("%w; %w", ErrNotHeld, err)
}
