package duel

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

func (f *file) validateDial(v *mistakes) {
	attack := f.valuesOf(catalog.AttackPhase)
	for _, name := range f.dialRounds() {
		path, values := "rounds."+name, f.valuesOf(name)
		places, _ := f.dialOf(name).positions()
		if v.need(len(attack) > 0, path, lacksDial, name) {
			v.need(len(values) == len(places) && len(values) <= len(attack), path, "it needs a value for each of the dial's")
			v.name(path+".shown", "value", f.Rounds[name].Shown, values)
		}
	}
	if len(attack) > 0 {
		v.text("dial", "goal", f.Goal)
	}
	var right []bool
	for i, p := range f.Patches {
		path := item("patches", i)
		v.text(path, "label", p.Label)
		if v.need(len(p.Rounds) == 1, path, `"rounds" must name one round`) {
			v.name(path+".rounds", "round", p.Rounds[0], f.dialRounds())
		}
		right = append(right, slices.Contains(p.Rounds, catalog.FixPhase))
	}
	if right != nil || f.onRoute(catalog.PhasePatches) {
		v.choice("patches", right, `its round is "rematch"`)
	}
}

// buildDial makes the activities with the goal, the guess and the patches of a dial.
func (b *builder) buildDial(ctx context.Context) (*catalog.Activities, error) {
	m, err := b.activities(ctx)
	if m == nil {
		return nil, err
	}
	errs := []error{err}
	attack, shown := m.Attack(), b.shownRun(catalog.AttackPhase)
	attack.Goal, m.Ask, m.Counted = shown.fill(b.Goal), shown.fill(b.Ask), b.Counted
	if b.Edge {
		attack.Edge = slices.IndexFunc(b.runs[catalog.AttackPhase], (*run).breaks)
	}
	attack.Guess, err = b.guess(attack)
	errs = append(errs, b.at("rounds."+attack.Name, err))
	for i, p := range b.Patches {
		round := p.Rounds[0]
		made := catalog.Patch{
			Label: p.Label, Right: round == catalog.FixPhase, Rounds: p.Rounds, Verdict: b.shownRun(round).fill(p.Verdict),
		}
		made.Lines, err = b.changedLines(ctx, item("patches", i), p.Code, round)
		m.Patches, errs = append(m.Patches, made), append(errs, err)
	}
	return m, errors.Join(errs...)
}

// hasResults reports whether a dial or a strip can show a round. Others are single runs, or serve saved changes.
func (f *file) hasResults(round string) bool {
	isOfPatch := func(p patch) bool { return slices.Contains(p.Rounds, round) }
	isMain := round == catalog.AttackPhase || round == catalog.FixPhase
	return !f.isSingleRun(round) && (isMain || slices.ContainsFunc(f.Patches, isOfPatch))
}

// checkDial compares a dial's outcomes with the verdicts on its patches, and generates strips.golden.
// That has a line for each round: an x where the dial breaks the rule, else a dot, and any count.
func (c *checker) checkDial(_ context.Context, m *catalog.Activities) error {
	c.checkPatches("patches", m.Patches)
	var strips string
	cells := map[string]string{}
	for _, s := range m.Strips() {
		for _, p := range s.Positions {
			cell := "."
			if p.Breaks {
				cell = "x"
			}
			cells[s.Name] += cell + p.Count
		}
		strips += cells[s.Name] + " " + s.Name + "\n"
	}
	if stops := c.Rounds[catalog.AttackPhase].Stops; len(stops) > 0 {
		c.wrong.need(stops[0].At != "broken", stops[0].path, "the first stop must come before the lock breaks")
	}
	for i, p := range m.Patches {
		path, round := item("patches", i), m.Rounds[p.LastRound()]
		c.wrong.need(!p.Right || !strings.Contains(cells[round.Name], "x"), path, "the right patch breaks")
		c.wrong.need(p.Right || round.Positions[round.Shown].Breaks, path, "a wrong patch must break at its round's shown value")
		c.wrong.need(!lacksValue(p.Verdict), path+".verdict", "the verdict, or a value in it, is missing")
	}
	return c.generated(stripsName, strips)
}
