package driver

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/ownlock"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// probeTTL is that of the search.
const probeTTL = 6 * time.Second

func scenario(store, name, body string) (*script.Scenario, error) {
	return script.Parse("probe", fmt.Appendf(nil, "store %s\nparam kind=own ttl=%v\nlock %s\n%s", store, probeTTL, name, body))
}

// probe makes sure that the simulator sees the lock, and that it ends as the search assumes.
// Otherwise a search would pass without having tested anything, or accuse a correct lock.
func (l *Lock) probe(ctx context.Context, name string) error {
	if l.key == "" {
		if err := l.findKey(ctx, name); err != nil {
			return err
		}
	}
	run, err := l.alone(ctx, name, "crash")
	if err != nil {
		return err
	}
	if run.owner(run.granted) == "" {
		return l.wrongKey(run)
	}
	l.Library.Queue = l.queues(run)
	if err := l.checkLease(run); err != nil {
		return err
	}
	if run, err = l.alone(ctx, name, "work 15s; release; try; release"); err != nil {
		return err
	}
	if run.returned("release") == 0 {
		return l.refuse("%s does not answer release: %s", l.terms.Driver, l.terms.Silent)
	}
	if e := run.Event(run.returned("release")); e.Outcome == "error" && run.returned("try") > 0 { // the first may come too late
		return l.refuse("a lone client cannot release the lock: %s", e.Reply)
	}
	l.Library.Renews = l.Library.Renews || run.owner(run.StepBefore(int64(14*time.Second))) != ""
	return nil
}

// checkLease looks at how long the lock outlasts a holder that has crashed at once.
func (l *Lock) checkLease(run loneRun) error {
	for step := run.granted; step <= run.Len(); step++ {
		if run.owner(step) != "" {
			continue
		}
		lasted := time.Duration(run.Event(step).At - run.Event(run.granted).At)
		if lasted < probeTTL/2 || lasted > 2*probeTTL {
			return l.refuse("this lock cannot be judged: %s was given a TTL of %s, but the lock lasts %s. Pass %s on to the library",
				l.terms.Driver, i18n.Duration(probeTTL), i18n.Duration(lasted.Round(100*time.Millisecond)), l.terms.TTL)
		}
		return nil
	}
	return l.refuse("this lock cannot be judged: the store does not end it within 2 minutes of its holder's crash. "+
		"Its key needs %s; an expiry that is kept in the value is invisible to lockstep", l.terms.TTL)
}

func (l *Lock) refuse(format string, args ...any) error {
	return &Failure{Cause: fmt.Errorf(format, args...), Output: l.pool.lastOutput()}
}

// loneRun is the run of a single client that has got the lock.
type loneRun struct {
	*trace.Trace
	name    string // of the lock
	granted int    // the step
}

func (r loneRun) owner(step int) string { return r.At(step).Truth[r.name].Owner }

// returned returns the last step at which a verb ended, or 0.
func (r loneRun) returned(verb string) int {
	step := r.Len()
	for step > 0 && (r.Event(step).Kind != trace.KindReturn || r.Event(step).Act().Verb != verb) {
		step--
	}
	return step
}

// lastRequest returns the last request that the store has answered, as a sentence, or says that there was none.
func (l *Lock) lastRequest(r loneRun) string {
	for step := r.Len(); step > 0; step-- {
		if e := r.Event(step); e.Kind == trace.KindExec {
			return fmt.Sprintf("Its last request: %s = %s", script.Printable(fmt.Sprintf("%.100s", e.Text)), script.Printable(fmt.Sprintf("%.100s", e.Reply)))
		}
	}
	if l.worked && l.pool.host.Reusable() {
		return "No request has reached the store, although the run before went well: each open must make a new client for its own port."
	}
	return fmt.Sprintf("No request has reached the store: is it the right store, and does %s use %s?", l.terms.Driver, l.terms.Port)
}

// alone runs a client that acquires the lock and then performs further steps.
func (l *Lock) alone(ctx context.Context, name, then string) (loneRun, error) {
	until := "until 2m"
	if then != "crash" {
		until = "until 40s"
	}
	sc, err := scenario(l.Store, name, until+"\nclient A: acquire timeout=5s; "+then)
	if err != nil {
		return loneRun{}, err
	}
	result, err := runner.Settings{Scenario: sc, Lock: l.Lock, NoSource: true}.Run(ctx)
	if failure, ok := errors.AsType[*Failure](err); ok {
		return loneRun{}, failure // without the position in a file that the user has never seen
	} else if errors.Is(err, ownlock.ErrDriver) { // the store's: it lacks a command
		return loneRun{}, l.refuse("%w", errors.Unwrap(err))
	} else if err != nil {
		return loneRun{}, err
	}
	run := loneRun{Trace: result.Trace, name: name}
	if run.granted = run.returned("acquire"); run.granted == 0 {
		return run, l.refuse("%s gives a lone client no answer: %s %s", l.terms.Driver, l.terms.Silent, l.lastRequest(run))
	}
	if e := run.Event(run.granted); e.Outcome != "ok" {
		return run, l.refuse("a lone client cannot acquire the lock: %s. %s", e.Reply, l.lastRequest(run))
	}
	l.worked = l.worked || len(l.written(run)) > 0
	return run, nil
}
