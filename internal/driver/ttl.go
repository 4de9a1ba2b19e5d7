package driver

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// measureTTL finds out from the run of a crashed holder when the lock ends, and whether that
// depends on the TTL that the driver is offered.
func (l *Lock) measureTTL(ctx context.Context, run loneRun) error {
	lasted, err := l.lasts(ctx, run, probeTTL)
	l.Library.Endless = lasted == 0
	l.Library.Connected = lasted == time.Second && len(l.written(run, run.granted)) == 0
	if err != nil || lasted == probeTTL || l.Library.Endless || l.Library.Connected {
		return err
	}
	if run, err = l.crash(ctx, run.name, 3*probeTTL, ""); err != nil {
		return err
	}
	again, err := l.lasts(ctx, run, 3*probeTTL)
	switch {
	case err != nil:
		return err
	case (again - lasted).Abs() <= lasted/4: // a TTL may have jitter
		l.Library.TTL = lasted
	case lasted < probeTTL/2 || lasted > 2*probeTTL:
		return l.refuse("this lock cannot be judged: %s was given a TTL of %s, but the lock lasts %s. Pass %s on as it is, or ignore it",
			l.terms.Driver, i18n.Duration(probeTTL), i18n.Duration(lasted), l.terms.TTL)
	}
	return nil
}

// attempts lists the seconds after a crash at which another client tries a lock that no key shows.
// Each is at most twice the one before it, so the first success overrates the TTL by at most that.
var attempts = []int{1, 2, 3, 4, 6, 8, 10, 15, 20, 30, 60, 120, 180, 300, 600}

// lasts returns how long the lock outlasts a crashed holder, or 0 if it does so for 10 minutes.
// A lock that another client gets although its key is still there turns out to be opaque.
func (l *Lock) lasts(ctx context.Context, run loneRun, ttl time.Duration) (time.Duration, error) {
	const precision = 100 * time.Millisecond
	for step := run.granted; step <= run.Len() && !l.Library.Opaque; step++ {
		if run.owner(step) == "" {
			return max(time.Duration(run.Event(step).At-run.Event(run.granted).At).Round(precision), precision), nil
		}
	}
	tries := slicex.Map(attempts, func(second int) string { return fmt.Sprintf("at %d100ms try; release", second) })
	run, err := l.crash(ctx, run.name, ttl, "client B: "+strings.Join(tries, "; "))
	for step := 1; err == nil && step <= run.Len(); step++ {
		if e := run.Event(step); e.Kind == trace.KindReturn && e.Act().Verb == "try" && e.Outcome == "ok" {
			l.Library.Opaque = true
			return time.Duration(e.At).Truncate(time.Second), nil
		}
	}
	return 0, err
}
