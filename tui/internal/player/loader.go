package player

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
)

// slowRun is how long a run may take before the footer mentions it.
const slowRun = time.Second

var (
	errNoRun = errors.New("the lesson has no recorded run")
	errNoLab = errors.New("the runs of this library cannot be changed")

	textRunning = i18n.New("running %s… esc cancels", "正在运行 %s…… 按 esc 取消")
	textLoading = i18n.New("loading…", "正在加载……")
)

// runID identifies a run. Runs are deterministic, so it also serves as a cache key.
type runID struct{ lesson, variant, faults, params string }

func idOf(s catalog.Setup) runID {
	return runID{s.Lesson, s.Variant, strings.Join(s.Change.If, "\n"), strings.Join(s.Change.Set, "\n")}
}

// loaded is a run with its origin.
type loaded struct {
	*runscreen.Prepared
	setup catalog.Setup
	trial *catalog.Trial // nil for an unchanged run
}

// changeNear returns the first changed step if it has the same time as step, since only its
// narration explains the change. Otherwise it returns step.
func (r *loaded) changeNear(step int) int {
	if r.trial == nil || step == 0 {
		return step
	}
	if first := min(r.trial.Step, r.Trace.Len()); first > 0 && r.Timeline.At(first) == r.Timeline.At(step) {
		return first
	}
	return step
}

// Loader loads and caches the runs of all players, and holds the jobs of the active one.
// It loads one run at a time, however fast the user switches variants.
type Loader struct {
	ctx       context.Context
	lib       *catalog.Content
	known     map[runID]*loaded
	jobs      [numSlots]*job
	turn      chan struct{}          // holds a token during a simulation
	reloaded  atomic.Pointer[string] // the lesson whose file is newer than its cached runs
	fileError atomic.Pointer[error]  // of the file's latest save

	// These outlast a player.
	skips   skips
	staging staging // of the next player
}

// NewLoader returns a loader whose background work ends with ctx.
func NewLoader(ctx context.Context, lib *catalog.Content) *Loader {
	return &Loader{ctx: ctx, lib: lib, known: map[runID]*loaded{}, turn: make(chan struct{}, 1)}
}

func (l *Loader) load(ctx context.Context, r *pendingRun) (*loaded, error) {
	select {
	case l.turn <- struct{}{}:
		defer func() { <-l.turn }()
	case <-ctx.Done():
	}
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	if run := r.run.Load(); run != nil {
		return run, nil
	}
	rec, trial, err := l.record(ctx, r.setup)
	if err != nil {
		return nil, err
	}
	if rec == nil || rec.Trace == nil {
		return nil, errNoRun
	}
	tl := timeline.New(rec.Trace)
	if trial != nil {
		tl = tl.AsChanged()
	}
	run := &loaded{runscreen.Prepare(rec, tl, l.lib.Source), r.setup, trial}
	r.run.Store(run)
	return run, nil
}

func (l *Loader) record(ctx context.Context, s catalog.Setup) (*catalog.Recording, *catalog.Trial, error) {
	if s.Change.IsZero() {
		rec, err := l.lib.Open(ctx, s.Lesson, s.Variant)
		return rec, nil, err
	}
	if l.lib.Lab == nil {
		return nil, nil, errNoLab
	}
	trial, err := l.lib.Lab.Try(ctx, s)
	if err != nil {
		return nil, nil, err
	}
	return trial.Recording, trial, nil
}

// fetch passes a run to then: at once if it is cached, and otherwise from a job.
func (p *Player) fetch(s slot, setup catalog.Setup, then func(*loaded, error)) {
	l := p.loader
	if run, ok := l.known[idOf(setup)]; ok {
		p.cancel(s)
		then(run, nil)
		return
	}
	wanted := p.ahead
	if !p.busy(slotAhead) || idOf(wanted.setup) != idOf(setup) {
		p.cancel(slotAhead)
		wanted = &pendingRun{setup: setup}
	}
	p.start(s, func(ctx context.Context) func() {
		run, err := l.load(ctx, wanted)
		return func() {
			if err == nil {
				l.known[idOf(setup)] = run
			}
			if v, _ := catalog.FindVariant(p.lesson, setup.Variant); v.Verdict == catalog.Unjudged && p.watched() != nil {
				p.app.ReadContents() // the run was too slow for the list, but has ended by now
			}
			if p.run == nil {
				p.app.Notice = "" // about keys that found no run
			}
			then(run, err)
			p.loadAhead()
		}
	})
	p.after(s, slowRun, func() {
		l.jobs[s].status = func() string { return p.tr(textRunning, setup.Variant) }
	})
}
