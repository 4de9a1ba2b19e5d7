// Package antipattern is wrong on purpose: its locks and keys, which need no backend, are for
// lessons and tests. Do not import or copy them.
package antipattern

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// LocalMutex is WRONG as soon as there are two instances of a service: it lives
// in the memory of one process, so each instance has its own and all of them
// hold "the" lock at once. Within one process it is a correct mutex. Instead: a
// lock that all instances share.
//
// It implements lock.Locker. Its leases end only by release; options for
// the TTL do nothing, and lock.WithOwner is lock.ErrInvalid.
type LocalMutex struct {
	clk clock.Clock

	mu     sync.Mutex
	grants uint64
	locks  map[string]*queue
}

// queue is a held lock with its waiters.
type queue struct{ waiting []clock.Event }

// NewLocalMutex returns a LocalMutex. A nil clock means the real one.
func NewLocalMutex(clk clock.Clock) *LocalMutex {
	return &LocalMutex{clk: clock.Or(clk), locks: make(map[string]*queue)}
}

// Acquire implements lock.Locker.
func (m *LocalMutex) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	if err := check(ctx, key, opts); err != nil {
		return nil, err
	}
	turn := m.enqueue(key)
	if err := turn.Wait(ctx, clock.NoLimit); err != nil {
		m.leave(key, turn)
		return nil, notAcquired(key, err)
	}
	return m.grant(key), nil
}

// TryAcquire implements lock.Locker.
func (m *LocalMutex) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	if err := check(ctx, key, opts); err != nil {
		return nil, err
	}
	if !m.takeIfFree(key) {
		return nil, fmt.Errorf("local mutex: acquire %q: %w: somebody else holds it", key, lock.ErrNotAcquired)
	}
	return m.grant(key), nil
}

func check(ctx context.Context, key string, opts []lock.Option) error {
	switch {
	case key == "":
		return fmt.Errorf("local mutex: %w: the key is empty", lock.ErrInvalid)
	case lock.NewRequest(opts...).Owner != "":
		return fmt.Errorf("local mutex: acquire %q: %w: not reentrant, so it takes no owner", key, lock.ErrInvalid)
	case ctx.Err() != nil:
		return notAcquired(key, ctx.Err())
	}
	return nil
}

func notAcquired(key string, cause error) error {
	return fmt.Errorf("local mutex: acquire %q: %w: %w", key, lock.ErrNotAcquired, cause)
}

// takeIfFree reports whether it has taken the lock.
func (m *LocalMutex) takeIfFree(key string) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.locks[key] != nil {
		return false
	}
	m.locks[key] = &queue{}
	return true
}

// enqueue returns an event that is set when the caller has the lock.
func (m *LocalMutex) enqueue(key string) clock.Event {
	turn := m.clk.NewEvent()
	m.mu.Lock()
	defer m.mu.Unlock()
	q := m.locks[key]
	if q == nil {
		m.locks[key] = &queue{}
		turn.Set()
		return turn
	}
	q.waiting = append(q.waiting, turn)
	return turn
}

// leave removes a waiter from the queue. If it has got the lock meanwhile, it unlocks.
func (m *LocalMutex) leave(key string, turn clock.Event) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if turn.IsSet() {
		m.unlock(key)
		return
	}
	q := m.locks[key]
	q.waiting = slices.DeleteFunc(q.waiting, func(w clock.Event) bool { return w == turn })
}

// unlock gives the lock to the first waiter or frees it. The caller holds m.mu.
func (m *LocalMutex) unlock(key string) {
	q := m.locks[key]
	if len(q.waiting) == 0 {
		delete(m.locks, key)
		return
	}
	next := q.waiting[0]
	q.waiting = q.waiting[1:]
	next.Set()
}

func (m *LocalMutex) grant(key string) *localLease {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.grants++
	return &localLease{mutex: m, Grant: lock.NewGrant(m.clk, lock.GrantInfo{
		Key: key, Owner: fmt.Sprintf("local-%d", m.grants),
	})}
}

type localLease struct {
	*lock.Grant
	mutex *LocalMutex
}

// Release implements lock.Lease.
func (l *localLease) Release(context.Context) error {
	if !l.End(lock.ErrReleased) {
		return fmt.Errorf("local mutex: release %q: %w", l.Key(), lock.ErrNotHeld)
	}
	l.mutex.mu.Lock()
	defer l.mutex.mu.Unlock()
	l.mutex.unlock(l.Key())
	return nil
}
