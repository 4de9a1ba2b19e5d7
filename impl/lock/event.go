package lock

import (
	"context"
	"slices"
	"time"
)

// EventKind says what an [Event] reports. Later versions may add kinds.
type EventKind string

// The kinds of event, each with the meaning of Event.Duration.
const (
	// EventWaiting: Acquire has to wait. It comes once for a call. Time since the call.
	EventWaiting EventKind = "waiting"
	// EventAcquired: the lock was granted. Time since the call.
	EventAcquired EventKind = "acquired"
	// EventNotAcquired: Acquire or TryAcquire failed with Err. Time since the call.
	EventNotAcquired EventKind = "not acquired"
	// EventRenewed: the lease, or its session, was renewed. Time of the request.
	EventRenewed EventKind = "renewed"
	// EventRenewalFailed: a renewal failed with Err. Time of the request.
	EventRenewalFailed EventKind = "renewal failed"
	// EventLost: the lease ended without a release; Err says why. Time it was held.
	EventLost EventKind = "lost"
	// EventReleased: the lease was released or handed over; Err is set if the backend
	// did not confirm that. Time it was held. A lease ends with this event or with
	// EventLost.
	EventReleased EventKind = "released"
	// EventWarning: the lock continues despite Err, such as a missing permission or an
	// outage during a wait. Time since the call.
	EventWarning EventKind = "warning"
)

// Event is one step in the life of a call or a lease.
type Event struct {
	Kind EventKind
	// Key is the name of the lock.
	Key string
	// Owner is [Lease.Owner]; empty before the grant.
	Owner string
	// Duration depends on Kind.
	Duration time.Duration
	// Err is the cause of a failure or a warning.
	Err error
	// Table is the database table that stores the lock, with its schema on PostgreSQL. It is
	// empty for other locks, and until the locker has found its table.
	Table string
}

// Observer receives events, for logs and metrics. Package lockslog has one for
// log/slog.
type Observer interface {
	// Observe is called from several goroutines, the lock's own among them. It must
	// return quickly and must not call the locker or the lease. ctx is the context
	// that was passed to Acquire, and may have ended.
	Observe(ctx context.Context, e Event)
}

// ObserverFunc lets a function act as an [Observer].
type ObserverFunc func(context.Context, Event)

// Observe calls f.
func (f ObserverFunc) Observe(ctx context.Context, e Event) { f(ctx, e) }

// WithObserver sends the events of this call and its lease to o, in addition to
// other observers. A nil o is ignored.
func WithObserver(o Observer) Option {
	return func(r *Request) {
		switch {
		case o == nil:
		case r.Observer == nil:
			r.Observer = o
		default:
			r.Observer = observerPair{r.Observer, o}
		}
	}
}

type observerPair [2]Observer

func (p observerPair) Observe(ctx context.Context, e Event) {
	p[0].Observe(ctx, e)
	p[1].Observe(ctx, e)
}

// Observe returns a Locker that adds [WithObserver] to every call of l. It is an
// io.Closer, an [Inspector] or a [Releaser] if l is.
func Observe(l Locker, o Observer) Locker { return wrap(&observed{l, WithObserver(o)}, l) }

type observed struct {
	locker Locker
	option Option
}

func (o *observed) Acquire(ctx context.Context, key string, opts ...Option) (Lease, error) {
	return o.locker.Acquire(ctx, key, append(slices.Clip(opts), o.option)...)
}

func (o *observed) TryAcquire(ctx context.Context, key string, opts ...Option) (Lease, error) {
	return o.locker.TryAcquire(ctx, key, append(slices.Clip(opts), o.option)...)
}
