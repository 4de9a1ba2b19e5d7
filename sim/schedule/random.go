package schedule

import (
	"context"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/sim/inspect"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/schedule/puzzle"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/realdb"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// This file checks a board without a win a second way. It runs the steps with random times and without gates, so it
// shares neither the director nor the identity with the search. It uses only the delays and faults that the moves
// stand for.

// timedStories is the number of stories for a variant. Each has up to 1 + timedFaults runs.
const (
	timedStories = 100
	timedFaults  = 3
	// untapedStories is how many of them use a real server directly. The others play the tape, as the search does, so
	// they would share a fault of it.
	untapedStories = 20
)

// timedRun is a run of a board's steps with random times.
type timedRun struct {
	spelling
	until time.Duration
	trace *trace.Trace
}

// timer draws the times of one story.
type timer struct {
	*Board
	*rand.Rand
	shortest, longest time.Duration // of the leases and timeouts
}

// short returns a delay that only changes the order of requests. It is often shorter than one of them.
func (t timer) short() time.Duration {
	return time.Duration(math.Pow(t.Float64(), 4)*float64(t.Slot)) + 1
}

// long returns a delay that is mostly comparable with a lease or a timeout, if time can pass on the board.
func (t timer) long() time.Duration {
	if !t.waits || t.IntN(3) == 0 {
		return t.short()
	}
	ratio := float64(t.longest) / float64(t.shortest)
	scale := float64(t.shortest) * math.Pow(ratio, float64(t.IntN(3))/2)
	return min(time.Duration(2.5*scale*t.Float64()), maxTimer+time.Minute).Truncate(t.Slot) + t.short()
}

// delays returns the steps with random times. With none, both clients run as fast as they can.
func (t timer) delays(none bool) (r timedRun) {
	r.until = min(settleLimit, t.shortest/2) // no lease may run out
	if t.waits {
		r.until = 2 * t.longest
	}
	draw := func(slow bool) *script.Value {
		d := t.short()
		if none {
			d = 0
		} else if slow {
			d = t.long()
		}
		r.until += d
		return duration(d)
	}
	for i := range puzzle.Clients {
		r.clients[i] = slices.Clone(t.clients[i])
		for n := range r.clients[i] {
			st := &r.clients[i][n]
			st.At, st.After = nil, draw(st.At != nil || st.After != nil || n == 0 && t.IntN(2) == 0)
			if hasWork(st) {
				st.Args = []script.Value{*draw(true)}
			}
		}
	}
	return r
}

// withFault returns a run with a further fault, at about the time of one of a client's events in r. If the board cannot
// freeze, that is a pause which only changes the order of requests.
func (t timer) withFault(r timedRun) timedRun {
	var events []*trace.Event
	for e := range inspect.Events(r.trace) {
		if clientIndex(e.Actor) >= 0 && (e.Request().Purpose != trace.PurposeRenew || t.IntN(4) == 0) {
			events = append(events, e)
		}
	}
	if len(events) == 0 {
		return r
	}
	e, length := events[t.IntN(len(events))], t.short()
	if t.freezes {
		length = t.long()
	}
	at := min(time.Duration(e.At)+t.short()/10, r.until-1)
	f := script.Fault{Kind: asWord("pause"), Target: asWord(e.Actor), At: duration(at), For: duration(length)}
	if t.crash && t.IntN(4) == 0 {
		f.Kind, f.Target, f.For = asWord("crash"), asWord(puzzle.Clients[0]), nil
	}
	r.faults, r.until = append(slices.Clip(r.faults), f), r.until+length
	return r
}

// story returns the runs of one story, each with one fault more than the one before. It ends at a win.
func (t timer) story(ctx context.Context, template *script.Scenario, first bool) (runs []timedRun, err error) {
	for r := t.delays(first); ; r = t.withFault(r) {
		r.until = min(r.until, never)
		sc := r.scenario(template)
		sc.Until = duration(r.until)
		result, err := runner.Settings{Scenario: sc, NoSource: true}.Run(ctx)
		if err != nil {
			return nil, withoutPlace(err)
		}
		r.trace = result.Trace
		runs = append(runs, r)
		if len(r.faults) >= timedFaults || len(runs) > timedFaults || t.damage(r.trace) != nil {
			return runs, nil
		}
	}
}

// tryTimes returns the file of a random timed run that breaks the goal, or "" if none does. The same seed gives
// the same runs. longest is the longest lease or timeout, and observe gets each run.
func (b *Board) tryTimes(ctx context.Context, seed uint64, longest time.Duration, observe func(*trace.Trace)) (string, error) {
	template, err := script.Parse("puzzle", []byte(b.template()))
	if err != nil {
		return "", err
	}
	shortest := slices.Min(b.limits())
	stories, errs := make([][]timedRun, timedStories), make([]error, timedStories)
	tell := func(i int) {
		on := b.Context(ctx)
		if b.tape != nil && i < untapedStories {
			on = realdb.With(ctx, b.tape.Server())
		}
		t := timer{b, rand.New(rand.NewPCG(seed, uint64(i))), shortest, max(shortest, longest)}
		stories[i], errs[i] = t.story(on, template, i == 0)
	}
	inTurn := 0
	if b.tape != nil && b.tape.Server().Store() == "mysql" { // its named locks belong to the whole server
		inTurn = untapedStories
	}
	for i := range inTurn {
		tell(i)
	}
	inParallel(timedStories-inTurn, func(i int) { tell(inTurn + i) })
	for i, runs := range stories {
		if errs[i] != nil {
			return "", errs[i]
		}
		for _, r := range runs {
			observe(r.trace)
			if b.damage(r.trace) != nil {
				return b.file(script.Variant{Name: asWord(b.Variant)}, b.Rules, max(r.until, shortestRun), r.spelling), nil
			}
		}
	}
	return "", nil
}
