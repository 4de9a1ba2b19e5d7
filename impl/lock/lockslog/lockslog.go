// Package lockslog is for production use: it writes the events of locks to a log/slog logger.
//
//	locker = lock.Observe(locker, lockslog.New(logger))
package lockslog

import (
	"cmp"
	"context"
	"errors"
	"log/slog"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// New returns an observer that logs each event at its [Level]. A nil logger means
// [slog.Default] at the time of the event.
//
// The message is "lock " and the kind of the event. The attributes are key,
// duration and, where the event has them, table, owner and error. The handler runs in
// the lock's goroutines, so a handler that blocks delays renewals.
func New(logger *slog.Logger) lock.Observer { return NewWithLevels(logger, Level) }

// NewWithLevels is like [New], but level chooses the level of each event. Nil
// means [Level].
func NewWithLevels(logger *slog.Logger, level func(lock.Event) slog.Level) lock.Observer {
	if level == nil {
		level = Level
	}
	return lock.ObserverFunc(func(ctx context.Context, e lock.Event) {
		write(ctx, cmp.Or(logger, slog.Default()), level(e), e)
	})
}

// Level returns the default level of an event. A healthy lock is silent at Info.
//
//	Error  a lease was lost, so its work may have overlapped with another holder's
//	Warn   any other failure, a warning, or a lease that Close ended
//	Info   a call was cancelled, or ended by Close
//	Debug  everything else, including TryAcquire on a held lock
func Level(e lock.Event) slog.Level {
	is := func(target error) bool { return errors.Is(e.Err, target) }
	gaveUpCleanly := e.Kind == lock.EventNotAcquired && !is(lock.ErrUnknownOutcome)
	switch {
	case e.Kind == lock.EventLost && !is(lock.ErrClosed), e.Kind == lock.EventReleased && is(lock.ErrNotHeld):
		return slog.LevelError
	case gaveUpCleanly && (is(context.Canceled) || is(lock.ErrClosed)):
		return slog.LevelInfo
	case e.Err == nil, gaveUpCleanly && is(lock.ErrHeld) && !is(context.DeadlineExceeded):
		return slog.LevelDebug
	}
	return slog.LevelWarn
}

func write(ctx context.Context, logger *slog.Logger, level slog.Level, e lock.Event) {
	if !logger.Enabled(ctx, level) {
		return
	}
	attrs := append(make([]slog.Attr, 0, 5), slog.String("key", e.Key), slog.Duration("duration", e.Duration))
	if e.Table != "" {
		attrs = append(attrs, slog.String("table", e.Table))
	}
	if e.Owner != "" {
		attrs = append(attrs, slog.String("owner", e.Owner))
	}
	if e.Err != nil {
		attrs = append(attrs, slog.Any("error", e.Err))
	}
	logger.LogAttrs(ctx, level, "lock "+string(e.Kind), attrs...)
}
