package player

import (
	"context"
	"errors"

	tea "github.com/charmbracelet/bubbletea"

	"github.com/lockstep-sim/lockstep/tui/internal/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/runview"
)

// runID identifies a run. Runs are deterministic, so it also serves as a cache key.
type runID struct{ lesson, variant string }

// openedMsg carries the result of loading a run.
type openedMsg struct {
	id  runID
	run *runview.Run
	err error
}

var errNoRun = errors.New("the lesson has no recorded run")

// Loader loads and caches the runs of all players. It runs one simulation at a time,
// however fast the user switches variants.
type Loader struct {
	ctx    context.Context
	lib    catalog.Library
	known  map[runID]*runview.Run
	coming runID
	cancel context.CancelFunc // cancels coming; nil while nothing is loading
	turn   chan struct{}      // holds a token during a simulation
}

// NewLoader returns a loader whose background work ends with ctx.
func NewLoader(ctx context.Context, lib catalog.Library) *Loader {
	return &Loader{ctx: ctx, lib: lib, known: map[runID]*runview.Run{}, turn: make(chan struct{}, 1)}
}

// request returns a cached run or the command that loads it, and cancels any other
// request. It returns neither if the run is already loading.
func (l *Loader) request(id runID) (*runview.Run, tea.Cmd) {
	if l.cancel != nil && l.coming == id {
		return nil, nil
	}
	l.abandon()
	if run, ok := l.known[id]; ok {
		return run, nil
	}
	ctx, cancel := context.WithCancel(l.ctx)
	l.coming, l.cancel = id, cancel
	return nil, func() tea.Msg {
		defer cancel()
		return l.loadInTurn(ctx, id)
	}
}

func (l *Loader) loadInTurn(ctx context.Context, id runID) tea.Msg {
	select {
	case l.turn <- struct{}{}:
		defer func() { <-l.turn }()
	case <-ctx.Done():
	}
	if ctx.Err() != nil {
		return nil
	}
	run, err := l.load(ctx, id)
	if err != nil && ctx.Err() != nil {
		return nil // the error must not reach a later request for the same run
	}
	return openedMsg{id, run, err}
}

func (l *Loader) load(ctx context.Context, id runID) (*runview.Run, error) {
	rec, err := l.lib.Open(ctx, id.lesson, id.variant)
	if err != nil {
		return nil, err
	}
	if rec == nil || rec.Trace == nil {
		return nil, errNoRun
	}
	return runview.NewRun(rec, l.lib.Source), nil
}

// finish caches a loaded run and ends its request.
func (l *Loader) finish(msg openedMsg) {
	if msg.err == nil {
		l.known[msg.id] = msg.run
	}
	if l.coming == msg.id {
		l.abandon()
	}
}

// abandon cancels the pending request, if any.
func (l *Loader) abandon() {
	if l.cancel != nil {
		l.cancel()
		l.cancel = nil
	}
}
