package etcdlock

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Locker grants locks through one etcd client. It is a [lock.Locker]; its
// grants are fair, carry a fencing token and end with the Locker's session.
// They are not reentrant.
type Locker struct {
	caller
	cfg       Config
	shared    lifecycle.SharedSession[session]
	closeOnce lifecycle.CloseOnce

	mu       sync.Mutex
	sessions []*session // all that Close has to end
	closed   bool
}

var _ lock.Locker = (*Locker)(nil)

// New returns a Locker on client, without sending a request. The caller must close the
// client after the Locker. The error is [lock.ErrInvalid].
//
// Create the client with [NewClient]. Otherwise one connection that goes silent can cost
// the Locker its leases.
func New(client *clientv3.Client, cfg Config) (*Locker, error) {
	if client == nil {
		return nil, fmt.Errorf("etcdlock: %w: the client is nil", lock.ErrInvalid)
	}
	return NewOnStore(NewStore(client), cfg)
}

// NewOnStore returns a Locker on any [Store]. The error is [lock.ErrInvalid].
func NewOnStore(store Store, cfg Config) (*Locker, error) {
	cfg, err := cfg.WithDefaults()
	if err != nil {
		return nil, fmt.Errorf("etcdlock: %w", err)
	}
	l := &Locker{
		caller: caller{store: store, clk: cfg.Clock, timeout: cfg.RequestTimeout, keeper: lifecycle.NewKeeper("etcdlock", cfg.Clock)},
		cfg:    cfg,
	}
	if c, ok := store.(*client); ok {
		l.keeper.SetCheck(func(ctx context.Context) (lifecycle.Verdict, error) { return l.checkServer(ctx, c) })
	}
	return l, nil
}

// Acquire implements [lock.Locker]. The grants of one lock follow the order in
// which the requests for them reached etcd. Without options it costs one request
// when nobody else wants the lock.
//
// With [lock.WithTTL] or [lock.WithFixedLease] the grant gets an etcd lease to
// itself, which costs two requests more. A fixed lease counts from the grant,
// not from the beginning of the wait; if it is not released, etcd passes the
// lock on when its own lease of whole seconds has run out.
//
// Once etcd has answered this Locker, Acquire waits through outages and a full
// database until ctx ends. After an outage longer than the session it queues again
// at the end. A waiter whose session is revoked, or runs out during a pause, gets
// [lock.ErrSessionExpired].
func (l *Locker) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.acquire(ctx, key, lock.NewRequest(opts...), true)
}

// TryAcquire implements [lock.Locker]. It returns [lock.ErrHeld] if somebody holds
// the lock or waits for it.
func (l *Locker) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.acquire(ctx, key, lock.NewRequest(opts...), false)
}

// Ping checks that etcd answers, has a leader and accepts the credentials. It renews
// a lease that does not exist, which needs no rights. The error is
// [lock.ErrUnsafeServer] if the client's endpoints belong to different clusters.
// After Ping has succeeded, Acquire waits through outages.
func (l *Locker) Ping(ctx context.Context) error {
	err := l.once(ctx, func(ctx context.Context) error {
		_, err := l.store.KeepAlive(ctx, l.cfg.NewLeaseID())
		return err
	})
	if err != nil && !errors.Is(err, ErrLeaseNotFound) {
		return fmt.Errorf("etcdlock: %w", err)
	}
	l.keeper.Reached()
	if err := l.keeper.CheckServer(ctx); errors.Is(err, lock.ErrUnsafeServer) {
		return fmt.Errorf("etcdlock: %w", err)
	}
	return nil
}

// Close ends all leases and waits of this Locker with [lock.ErrClosed] and revokes its
// sessions. After an error a session lasts until its TTL ends. A second call waits for the first.
func (l *Locker) Close() error { return l.closeOnce.Do(l.clk, l.close) }

func (l *Locker) close() error {
	l.mu.Lock()
	l.closed = true
	sessions := l.sessions
	l.sessions = nil
	l.mu.Unlock()
	for _, s := range sessions {
		s.grant.End(errClosed)
	}
	return lifecycle.Wrapf(errors.Join(l.keeper.Close(), l.closeAll(sessions)), "etcdlock: close: revoke the session")
}

// closeAll revokes the sessions concurrently, so that an unresponsive server delays Close only once.
func (l *Locker) closeAll(sessions []*session) error {
	errs := make([]error, len(sessions))
	lifecycle.Together(l.clk, len(sessions), func(i int) { errs[i] = sessions[i].close(context.Background(), errClosed) })
	return cmp.Or(errs...)
}

// errClosed is the reason with which Close ends a lease.
var errClosed = fmt.Errorf("%w: %w", lock.ErrSessionExpired, lock.ErrClosed)
