package lifecycle

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

const (
	minCheckTimeout = 3 * time.Second
	// checkPause is the time between two checks of a server that does not answer.
	checkPause = 200 * time.Millisecond
)

// CheckTimeout returns the time limit of each request of a [Check]. It does not shrink with the lock's
// requests, because the check may have to connect first. The whole check has no limit: a distant server would never pass.
func CheckTimeout(requestTimeout time.Duration) time.Duration {
	return max(requestTimeout, minCheckTimeout)
}

// Check asks a server for the settings and roles that break a lock, each request within [CheckTimeout].
// An error means that the server did not answer.
type Check func(ctx context.Context) (Verdict, error)

// Verdict is the result of a [Check].
type Verdict struct {
	// Refusal names a setting that can give two holders or repeat a token.
	Refusal error
	// Warnings name settings that can do neither, but hinder the lock.
	Warnings []error
}

// Unless returns the refusal for a setting that carries one risk, or nil if that risk is accepted.
// The error setting must say what to change on the server; the result adds how to accept the risk.
func Unless(accepted, risk lock.Risk, setting error) error {
	if accepted&risk != 0 {
		return nil
	}
	constant := "lock.Risk"
	for word := range strings.SplitSeq(risk.String(), "-") {
		constant += strings.ToUpper(word[:1]) + word[1:]
	}
	return fmt.Errorf("%w; or take this risk with accept=%v in the URL, or %s in Config.Accept", setting, risk, constant)
}

// serverCheck runs a Check until it has passed once.
type serverCheck struct {
	check Check
	due   atomic.Bool

	mu       sync.Mutex
	latest   *CheckRun
	warnings []error // until a call with an observer reports them
}

// CheckRun is a check of a server in the background. It outlives the call that began it: if it
// began again with each call, short calls to a distant server would never get past it.
type CheckRun struct {
	Done clock.Event
	Err  error // valid once Done is set
}

// StartCheck runs check in the background, until Close. It does not wait. values is a caller's context
// without its cancellation, since a hook of the connection may need what it carries.
func (k *Keeper) StartCheck(values context.Context, check func(context.Context) error) *CheckRun {
	ctx, stop := k.untilClosed(values)
	run := &CheckRun{Done: k.clk.NewEvent()}
	k.Go(func() {
		defer run.Done.Set()
		defer stop()
		run.Err = check(ctx)
	})
	return run
}

// Wait returns the result of the check.
func (r *CheckRun) Wait(ctx context.Context) error {
	if err := r.Done.Wait(ctx, clock.NoLimit); err != nil {
		return fmt.Errorf("no answer to the check of the server: %w", err)
	}
	return r.Err
}

// SetCheck makes the first call ask the server before it takes a lock. It must be
// called before any call. A simulated server has no settings and is not asked.
func (k *Keeper) SetCheck(check Check) {
	k.server.check = check
	k.server.due.Store(!clock.Simulated(k.clk))
}

// CheckServer runs the check, unless it has passed before. A refusal is
// lock.ErrUnsafeServer. It is not remembered, since settings and roles change.
func (k *Keeper) CheckServer(ctx context.Context) error {
	s := &k.server
	if !s.due.Load() {
		return nil
	}
	values := context.WithoutCancel(ctx)
	s.mu.Lock()
	if s.latest == nil || s.latest.Done.IsSet() && s.latest.Err != nil {
		s.latest = k.StartCheck(values, k.runCheck)
	}
	run := s.latest
	s.mu.Unlock()
	return run.Wait(ctx)
}

func (k *Keeper) runCheck(ctx context.Context) error {
	verdict, err := k.server.check(ctx)
	switch {
	case ctx.Err() != nil:
		return lock.ErrClosed
	case err != nil:
		return fmt.Errorf("check the server's settings: %w", err)
	}
	k.Reached()
	if verdict.Refusal != nil {
		return Also(lock.ErrUnsafeServer, verdict.Refusal)
	}
	k.WarnLater(verdict.Warnings...)
	k.server.due.Store(false)
	return nil
}

// WarnLater keeps warnings for the next call that has an observer.
func (k *Keeper) WarnLater(warnings ...error) {
	k.server.mu.Lock()
	defer k.server.mu.Unlock()
	k.server.warnings = append(k.server.warnings, warnings...)
}

func (s *serverCheck) takeWarnings() []error {
	s.mu.Lock()
	defer s.mu.Unlock()
	warnings := s.warnings
	s.warnings = nil
	return warnings
}

// awaitCheck returns nil once the server has passed the check, and reports its warnings.
func (c *Call) awaitCheck(waitsThrough func(error) bool) error {
	for ctx, isFirst := c.ctx, true; ; isFirst = false {
		err := c.keeper.CheckServer(ctx)
		if err == nil {
			break
		}
		timedOut := errors.Is(err, context.DeadlineExceeded) || errors.Is(err, os.ErrDeadlineExceeded)
		if isFirst && timedOut && waitsThrough != nil && ctx.Err() == nil { // a short stall need not fail a first call
			continue
		}
		if waitsThrough == nil || errors.Is(err, lock.ErrUnsafeServer) || ctx.Err() != nil || !waitsThrough(err) {
			return Also(ctx.Err(), err)
		}
		ctx = c.Waiting()
		c.Outage(err)
		if err := c.keeper.clk.Sleep(ctx, checkPause); err != nil {
			return err
		}
	}
	c.outage = nil
	if c.observer != nil {
		for _, w := range c.keeper.server.takeWarnings() {
			c.Warn(w)
		}
	}
	return nil
}
