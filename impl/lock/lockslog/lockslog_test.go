package lockslog_test

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/lock/lockslog"
)

func TestLevel(t *testing.T) {
	for want, events := range map[slog.Level][]lock.Event{
		slog.LevelDebug: {
			{Kind: lock.EventWaiting}, {Kind: lock.EventAcquired}, {Kind: lock.EventRenewed}, {Kind: lock.EventReleased},
			{Kind: lock.EventNotAcquired, Err: lock.ErrHeld},
		},
		slog.LevelInfo: {{Kind: lock.EventNotAcquired, Err: context.Canceled}, {Kind: lock.EventNotAcquired, Err: lock.ErrClosed}},
		slog.LevelWarn: {
			{Kind: lock.EventNotAcquired, Err: context.DeadlineExceeded},
			{Kind: lock.EventNotAcquired, Err: errors.Join(context.Canceled, lock.ErrUnknownOutcome)},
			{Kind: lock.EventRenewalFailed, Err: io.EOF},
			{Kind: lock.EventReleased, Err: lock.ErrUnknownOutcome},
			{Kind: lock.EventLost, Err: errors.Join(lock.ErrLost, lock.ErrClosed)},
			{Kind: lock.EventWarning, Err: io.EOF},
		},
		slog.LevelError: {{Kind: lock.EventLost, Err: lock.ErrSessionExpired}, {Kind: lock.EventReleased, Err: lock.ErrNotHeld}},
	} {
		for _, e := range events {
			if got := lockslog.Level(e); got != want {
				t.Errorf("Level(%+v) = %v, want %v", e, got, want)
			}
		}
	}
}

func TestNew_records(t *testing.T) {
	var out strings.Builder
	logger := slog.New(slog.NewTextHandler(&out, nil))
	byDefault := lockslog.NewWithLevels(nil, nil)
	defer slog.SetDefault(slog.Default())
	slog.SetDefault(logger.With("default", true))
	loud := lockslog.NewWithLevels(logger, func(lock.Event) slog.Level { return slog.LevelInfo })

	lost := lock.Event{Kind: lock.EventLost, Key: "k", Owner: "A", Duration: time.Second, Err: lock.ErrLost}
	waiting := lock.Event{Kind: lock.EventWaiting, Key: "k"}
	for _, tt := range []struct {
		observer lock.Observer
		event    lock.Event
		want     string
	}{
		{lockslog.New(logger), lost, `level=ERROR msg="lock lost" key=k duration=1s owner=A error="lock lost"`},
		{lockslog.New(logger), waiting, ""},
		{loud, waiting, `level=INFO msg="lock waiting" key=k duration=0s`},
		{byDefault, lost, `level=ERROR msg="lock lost" default=true key=k duration=1s owner=A error="lock lost"`},
	} {
		out.Reset()
		tt.observer.Observe(t.Context(), tt.event)
		if _, got, _ := strings.Cut(strings.TrimSpace(out.String()), " "); got != tt.want {
			t.Errorf("got  %s\nwant %s", got, tt.want)
		}
	}
}
