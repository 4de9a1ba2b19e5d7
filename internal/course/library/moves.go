package library

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/lessonid"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/course/lessondata"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// move is an entry of moves.json. In its texts, {SUBJECT} stands for a measure of the run,
// {$NAME} for a parameter, {at} for the time of the option's place, and {until} for the run's end.
type move struct {
	catalog.Move
	Replaces string // the kind of the variant's own fault, which all runs lack; may be empty
	Expect   string // the goal, as after "expect"
	Until    string // where the options' runs end; empty keeps the scenario's end
	Baseline struct {
		Set      map[string]string
		Until    string
		Requests []string // those to draw and name, each as after "mark NAME at"
	}
	HideCauses          bool
	Goal, Given, Action i18n.Text
	Won, Lost           i18n.Text
	Options             []option
}

// option is a fault, or other parameters, that the learner can pick.
type option struct {
	Label, Why i18n.Text
	Variant    string // empty for the move's
	If         []string
	Set        map[string]string
	On, At, To string // the place; To is empty for an instant
	Same       bool   // in a rematch: the equivalent of the option that has won
}

var moves = sync.OnceValue(func() (byShortID map[string][]move) {
	lessondata.MustDecode("moves", &byShortID)
	return byShortID
})

var _ catalog.Mover = (*Library)(nil)

func (l *Library) movesOf(id string) []move {
	if l.Watches(id) || outlines()[id] == nil {
		return nil
	}
	return moves()[lessonid.Short(id)]
}

// Moves implements [catalog.Mover].
func (l *Library) Moves(id string) []catalog.Move {
	return slicex.Map(l.movesOf(id), func(m move) catalog.Move { return m.Move })
}

// Play implements [catalog.Mover].
func (l *Library) Play(ctx context.Context, id, name string) (*catalog.Game, error) {
	m := slicex.Find(l.movesOf(id), func(m move) bool { return m.Name == name })
	if m.Name == "" {
		return nil, fmt.Errorf("%s has no move %q", id, name)
	}
	sc, err := scenarios.Load(id)
	if err != nil {
		return nil, err
	}
	g := &catalog.Game{Move: m.Move, HideCauses: m.HideCauses}
	baselines := map[string]*catalog.Recording{}
	for i, o := range m.Options {
		variant := cmp.Or(o.Variant, m.Variant)
		if baselines[variant] == nil {
			base, err := m.baseline(variant).run(ctx, sc)
			if err != nil {
				return nil, err
			}
			baselines[variant] = base.recording()
			if variant == m.Variant {
				g.Goal, g.Given, g.Action = base.fill(m.Goal), base.fill(m.Given), base.fill(m.Action)
			}
		}
		out, err := m.outcome(ctx, sc, o)
		if err != nil {
			return nil, err
		}
		out.Baseline = baselines[variant]
		if g.Options = append(g.Options, out); out.Wins || o.Same {
			g.Shown = i
		}
	}
	return g, nil
}

// baseline returns the run without the move. Its marks give each place a position on the axis.
func (m move) baseline(variant string) moveRun {
	run := moveRun{
		variant: variant, without: m.Replaces, until: m.Baseline.Until, set: m.Baseline.Set,
		place: m.Options[0].place(), texts: []i18n.Text{m.Goal, m.Given, m.Action},
	}
	run.lines = []string{"mark last at end"} // a figure fits its story, which lasts until the last mark
	for i, at := range m.Baseline.Requests {
		run.lines = append(run.lines, fmt.Sprintf("mark %s%d at %s", catalog.RequestMark, i+1, at))
	}
	var instants []string
	for _, o := range m.Options {
		instants = append(instants, o.At, cmp.Or(o.To, o.At))
	}
	for i, at := range slices.Compact(slices.Sorted(slices.Values(instants))) {
		run.lines = append(run.lines, fmt.Sprintf("mark place-%d at %s", i+1, at))
	}
	return run
}

// outcome runs an option, and judges it by the move's goal.
func (m move) outcome(ctx context.Context, sc *script.Scenario, o option) (catalog.Outcome, error) {
	r, err := moveRun{
		variant: cmp.Or(o.Variant, m.Variant), without: m.Replaces, until: m.Until, set: o.Set, faults: o.If,
		lines: []string{"expect " + m.Expect}, place: o.place(), texts: []i18n.Text{m.Won, m.Lost, o.Why},
	}.run(ctx, sc)
	if err != nil {
		return catalog.Outcome{}, err
	}
	out := catalog.Outcome{Label: o.Label, Place: o.place(), Recording: r.recording(), Wins: r.metGoal(), Why: r.fill(o.Why)}
	if out.Result = r.fill(m.Lost); out.Wins {
		out.Result = r.fill(m.Won)
	}
	return out, nil
}

func (o option) place() catalog.Place {
	from, _ := script.ParseDuration(o.At) // the baseline's marks report a wrong time
	to, _ := script.ParseDuration(cmp.Or(o.To, o.At))
	return catalog.Place{Actor: o.On, From: from, To: to}
}
