package runscreen

import (
	"context"
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline"
)

// Activities holds a lesson's activities for drawing. Any goroutine may have their runs prepared,
// but only one may use them.
type Activities struct {
	*catalog.Activities
	source   func(file string) (string, error)
	rounds   map[string]*preparedRound
	shortest *Activities // the same, with the puzzle's shortest win
}

type preparedRound struct {
	once  sync.Once
	ready atomic.Bool
	runs  []*Prepared // by position
}

// PrepareActivities wraps a lesson's activities. It prepares no run yet.
func PrepareActivities(m *catalog.Activities, source func(file string) (string, error)) *Activities {
	rounds := map[string]*preparedRound{}
	for name := range m.Rounds {
		rounds[name] = &preparedRound{}
	}
	prepared := &Activities{Activities: m, source: source, rounds: rounds}
	prepared.shortest = prepared
	return prepared
}

// WithWin returns a copy of the activities that shows another win of the puzzle.
func (m *Activities) WithWin(win *catalog.Round) *Activities {
	activities := *m.Activities
	activities.Rounds = maps.Clone(m.Rounds)
	activities.Rounds[catalog.WinRound] = win
	rounds := maps.Clone(m.rounds)
	rounds[catalog.WinRound] = &preparedRound{}
	return &Activities{&activities, m.source, rounds, m.shortest}
}

// Runs returns the run of each position of a round, or nil if no round has that name. The first call is slow.
func (m *Activities) Runs(round string) []*Prepared {
	r := m.rounds[round]
	if r == nil {
		return nil
	}
	r.once.Do(func() {
		for _, p := range m.Rounds[round].Positions {
			r.runs = append(r.runs, Prepare(p.Recording, timeline.New(p.Recording.Trace), m.source))
		}
		r.ready.Store(true)
	})
	return r.runs
}

// Ready reports whether [Activities.Runs] would return at once.
func (m *Activities) Ready(round string) bool {
	return m.rounds[round] == nil || m.rounds[round].ready.Load()
}

// PrepareAll prepares the rounds, those of the phases first, until ctx ends.
func (m *Activities) PrepareAll(ctx context.Context) {
	var names []string
	for _, phase := range m.Phases {
		names = append(names, phase.Name)
	}
	for _, name := range slices.AppendSeq(names, maps.Keys(m.rounds)) {
		if ctx.Err() != nil {
			return
		}
		m.Runs(name)
	}
}
