package duel

import (
	"context"
	"fmt"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// Scenario returns the scenario of a round's run, with the dial's value filled in. The variant to run has the
// name of the round. It fails if the lesson has no such round or position.
func Scenario(ctx context.Context, id, round string, position int) (*script.Scenario, error) {
	r, err := findRun(ctx, id, round, position)
	if err != nil {
		return nil, err
	}
	return r.file.parse(id, round, r.value, nil)
}

// RetiredRun makes the run of a round that is [Retired]. It has no narration.
func RetiredRun(
	ctx context.Context, id, round string, position int, texts map[i18n.Lang]catalog.Explanations,
) (*catalog.Recording, error) {
	r, err := findRun(ctx, id, round, position)
	if err != nil {
		return nil, err
	}
	if err := r.measure(ctx); err != nil {
		return nil, err
	}
	p, err := r.position(nil, texts)
	return p.Recording, err
}

// findRun returns a run that has yet to be made: that of a lesson's round, of a puzzle's game, or of a retired round.
func findRun(ctx context.Context, id, round string, position int) (*run, error) {
	f := fileOf(id)
	if board, moves, isGame := f.gameOf(round); isGame {
		r, err := rulesOf(id)
		if err != nil {
			return nil, err
		}
		if f, _, err = r.timelineFile(ctx, board, moves); err != nil {
			return nil, err
		}
	} else if Retired(id, round) {
		f = retiredFiles()[id]
	}
	if f == nil || position < 0 || position >= len(f.valuesOf(round)) {
		return nil, fmt.Errorf("%s has no round %q with a position %d", id, round, position)
	}
	return &run{file: f, id: id, round: round, rule: f.ruleOf(round), value: f.valuesOf(round)[position]}, nil
}

// parse returns the scenario of a round at a value of the dial. The lines are added to the round's variant.
func (f *file) parse(id, round, value string, lines []string) (*script.Scenario, error) {
	src := f.scenarioOf(round)
	for _, line := range append(lines, "mark "+lastMark+" at end") {
		src += line + " when variant=" + round + "\n"
	}
	sc, err := script.Parse("scenario", []byte(strings.ReplaceAll(src, "{dial}", value)))
	if err != nil {
		return nil, err
	}
	sc.ID = id
	return sc, nil
}

// valuesOf returns a round's values as its scenario writes them, or nil if there is no such round.
func (f *file) valuesOf(round string) []string {
	spec, known := f.Rounds[round]
	switch {
	case !known:
		return nil
	case f.isSingleRun(round):
		return []string{spec.Shown}
	case spec.Values != nil:
		return spec.Values
	}
	values, _ := f.dialOf(round).positions()
	return values
}
