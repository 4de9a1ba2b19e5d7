package duel

import (
	"context"
	"slices"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

// The names of the files that [Check] generates in a lesson's folder.
const (
	stripsName = "strips.golden"
	graphsName = "puzzle.json"
)

// kind holds what differs between lessons with a puzzle, with a dial, and with only sheets and single runs.
type kind struct {
	phases    map[catalog.PhaseKind]catalog.PhaseKind // the route's entries that have another meaning in this kind
	generates string                                  // the name of its generated file, or empty

	validate func(*file, *mistakes)
	// build makes the activities. Once the runs are made, it returns them even with an error.
	build func(*builder, context.Context) (*catalog.Activities, error)
	// finish adds what depends on the generated file, which a check may have yet to write. It may be nil.
	finish func(*builder, context.Context, *catalog.Activities) error
	// check adds the kind's own checks, and generates its file. It may be nil.
	check func(*checker, context.Context, *catalog.Activities) error
}

func (f *file) kind() kind {
	switch {
	case f.hasPuzzle():
		return kind{
			phases: inPuzzle, generates: graphsName, validate: (*file).validatePuzzle,
			build: (*builder).buildPuzzle, finish: (*builder).addPuzzle, check: (*checker).checkPuzzle,
		}
	case f.hasDial():
		return kind{
			generates: stripsName, validate: (*file).validateDial,
			build: (*builder).buildDial, check: (*checker).checkDial,
		}
	}
	return kind{validate: (*file).validateSingleRuns, build: (*builder).activities}
}

// hasPuzzle reports whether the file, which may be nil, has a puzzle.
func (f *file) hasPuzzle() bool { return f != nil && f.Puzzle != nil }

// hasDial reports whether a file without a puzzle has any part of a dial. Validation then requires the others.
func (f *file) hasDial() bool {
	_, hasAttack := f.Rounds[catalog.AttackPhase]
	return hasAttack || f.Patches != nil || f.onRoute(catalog.PhaseAttack) || f.onRoute(catalog.PhasePatches)
}

// hasOwnRuns reports whether the file has other runs than the lesson's variants.
func (f *file) hasOwnRuns() bool { return len(f.Rounds) > 0 || f.hasPuzzle() }

// onRoute reports whether the route has an entry, such as "attack", that takes no name.
func (f *file) onRoute(entry catalog.PhaseKind) bool { return slices.Contains(f.Route, string(entry)) }
