package duel

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"runtime"
	"slices"

	"golang.org/x/sync/errgroup"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/runner"
)

// builder makes the activities of one lesson.
type builder struct {
	*file
	id    string
	texts map[i18n.Lang]catalog.Explanations
	runs  map[string][]*run // by round and position
	rules *rules            // nil without a puzzle
}

// Build makes all runs of a lesson that has [Phases]. Each recording gets the texts, with its own narration.
// It fails if ctx ends, or if a run lacks a stop or a line of code that the file names.
func Build(ctx context.Context, id string, texts map[i18n.Lang]catalog.Explanations) (*catalog.Activities, error) {
	b := &builder{file: fileOf(id), id: id, texts: texts}
	if b.file == nil {
		return nil, fmt.Errorf("%s has only variants on its route", id)
	}
	m, err := b.activities(ctx)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", id, err)
	}
	return m, nil
}

func (b *builder) activities(ctx context.Context) (m *catalog.Activities, err error) {
	m = &catalog.Activities{Phases: b.phases(), Sheets: map[string]catalog.Sheet{}, Rounds: map[string]*catalog.Round{}}
	if b.Puzzle != nil {
		if b.rules, err = rulesOf(b.id); err != nil {
			return nil, err
		}
		withRule := *b.file
		withRule.Rule, b.file = b.rules.boards[0].Rule, &withRule
	}
	if err := b.runAll(ctx); err != nil {
		return nil, err
	}
	for _, name := range slices.Sorted(maps.Keys(b.Rounds)) {
		if m.Rounds[name], err = b.round(name); err != nil {
			return nil, err
		}
	}
	switch {
	case b.Puzzle != nil && m.Attack() != nil:
		err = errors.New("a lesson has a puzzle or a dial, never both")
	case b.Puzzle != nil:
		err = b.addPuzzle(ctx, m)
	case m.Attack() != nil:
		err = b.addDial(ctx, m)
	}
	if err != nil {
		return nil, err
	}
	for name, s := range b.Sheets {
		if m.Sheets[name], err = b.sheet(ctx, s); err != nil {
			return nil, fmt.Errorf("sheet %s: %w", name, err)
		}
	}
	return m, nil
}

// addDial adds the goal, the guesses and the patches to the rounds of a dial.
func (b *builder) addDial(ctx context.Context, m *catalog.Activities) (err error) {
	attack, shown := m.Attack(), b.shownRun(catalog.AttackPhase)
	attack.Goal, m.Ask, m.Counted = shown.fill(b.Goal), shown.fill(b.Ask), b.Counted
	if b.Edge {
		attack.Edge = slices.IndexFunc(b.runs[catalog.AttackPhase], (*run).breaks)
	}
	for name, round := range m.Rounds {
		if !round.HasGoal() {
			continue
		}
		if round.Guess, err = b.guess(round); err != nil {
			return fmt.Errorf("round %s: %w", name, err)
		}
	}
	for _, p := range b.Patches {
		made := catalog.Patch{
			Label: p.Label, Right: p.Rounds[0] == catalog.FixPhase, Rounds: p.Rounds, Challenge: p.Challenge,
			Verdict: b.shownRun(p.Rounds[0]).fill(p.Verdict),
		}
		if made.Lines, err = b.changedLines(ctx, p.Code, p.Rounds[0]); err != nil {
			return fmt.Errorf("patch %s: %w", p.Rounds[0], err)
		}
		m.Patches = append(m.Patches, made)
	}
	return nil
}

func (f *file) isSingleRun(round string) bool {
	return slices.Contains(f.phases(), catalog.Phase{Kind: catalog.PhaseRun, Name: round})
}

// hasResults reports whether a dial or a strip can show a round. Others are single runs, or serve saved changes.
func (f *file) hasResults(round string) bool {
	isOfPatch := func(p patch) bool { return slices.Contains(p.Rounds, round) || p.Challenge == round }
	isMain := round == catalog.AttackPhase || round == catalog.FixPhase
	return !f.isSingleRun(round) && (isMain || slices.ContainsFunc(f.Patches, isOfPatch))
}

// runAll makes the runs of all rounds, on all processors.
func (b *builder) runAll(ctx context.Context) error {
	b.runs = map[string][]*run{}
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(runtime.GOMAXPROCS(0))
	for name, spec := range b.Rounds {
		values := b.valuesOf(name)
		_, labels := b.dialOf(name).positions()
		if b.isSingleRun(name) {
			labels = []i18n.Text{i18n.Same(readable(spec.Shown))}
		}
		for i, value := range values {
			r := &run{file: b.file, id: b.id, round: name, value: value, label: labels[i]}
			b.runs[name] = append(b.runs[name], r)
			group.Go(func() error { return r.named(r.measure(ctx)) })
		}
	}
	return group.Wait()
}

// shown returns the position that makes a round's point, or -1 if the dial lacks it.
func (b *builder) shown(round string) int {
	return slices.IndexFunc(b.runs[round], func(r *run) bool { return r.value == b.Rounds[round].Shown })
}

func (b *builder) round(name string) (*catalog.Round, error) {
	spec, dial := b.Rounds[name], b.dialOf(name)
	round := &catalog.Round{
		Name: name, Label: spec.Label, Dial: dial.Label, Places: dial.Places != nil, Shown: b.shown(name),
	}
	if round.Shown < 0 {
		return nil, fmt.Errorf("round %s: the dial has no value %q", name, spec.Shown)
	}
	shown := b.shownRun(name)
	_, round.Values = dial.positions()
	round.CodeStep = shown.findStep(cmp.Or(spec.Code, "broken"), 0)
	round.Question, round.Goal = shown.fill(cmp.Or(spec.Question, b.Question)), shown.fill(spec.Goal)
	for i, r := range b.runs[name] {
		var stops []stop
		if b.isSingleRun(name) || b.runs[catalog.AttackPhase][i].breaks() { // the learner can step through it
			stops = spec.Stops
		}
		position, err := r.position(stops, b.texts)
		if err != nil {
			return nil, r.named(err)
		}
		round.Positions = append(round.Positions, position)
	}
	return round, nil
}

func (b *builder) shownRun(round string) *run { return b.runs[round][b.shown(round)] }

// changedLines returns the code of a patch, after checking it against the runs before and after it.
func (b *builder) changedLines(ctx context.Context, code []change, patched string) (all []catalog.CodeLine, err error) {
	before, errBefore := b.resultOf(ctx, "")
	after, errAfter := b.resultOf(ctx, patched)
	if err := cmp.Or(errBefore, errAfter); err != nil {
		return nil, err
	}
	for _, c := range code {
		lines, err := c.lines(before, after)
		if err != nil {
			return nil, err
		}
		all = append(all, lines...)
	}
	return all, nil
}

func (b *builder) sheet(ctx context.Context, s sheet) (catalog.Sheet, error) {
	if s.Chart {
		return b.chartSheet(ctx, s)
	}
	made := catalog.Sheet{Title: s.Title, Text: s.Say}
	if b.runs[catalog.AttackPhase] != nil {
		made.Text = b.shownRun(catalog.AttackPhase).fill(s.Say)
	}
	for _, block := range s.Blocks {
		result, err := b.resultOf(ctx, block.Run)
		if err != nil {
			return made, err
		}
		lines, err := block.lines(result)
		if err != nil {
			return made, err
		}
		made.Blocks = append(made.Blocks, catalog.Block{Caption: block.Caption, Lines: lines})
	}
	return made, nil
}

// resultOf returns the shown run of a round, or else runs the board or the lesson's variant of that name.
// The empty name stands for the lock as it is.
func (b *builder) resultOf(ctx context.Context, name string) (*runner.Result, error) {
	if r := cmp.Or(name, catalog.AttackPhase); b.runs[r] != nil {
		return b.shownRun(r).Result, nil
	}
	if b.rules != nil {
		if result, err := b.rules.run(ctx, cmp.Or(name, b.Puzzle.Boards[0].Variant)); result != nil || err != nil {
			return result, err
		}
	}
	sc, err := scenarios.Load(b.id)
	if err != nil {
		return nil, err
	}
	return runner.Settings{Scenario: sc, Variant: name}.Run(ctx)
}
