package route

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

// Leg is a part of the way through a lesson: a narrated variant, or a move. The ending follows
// the last leg.
type Leg struct {
	Variant string        // the variant that is narrated, or that the move attacks
	Move    *catalog.Move // nil for a narrated variant
	// Introduced means that the rematch before this variant has said what is new in it. A reader
	// who comes from there begins at the halt after the opening.
	Introduced bool
}

// Name returns the name of the leg's move, or else of its variant. It is unique in a lesson.
func (l Leg) Name() string {
	if l.Move != nil {
		return l.Move.Name
	}
	return l.Variant
}

// Legs returns the legs of a lesson in order: the variants of its route, each after the moves
// that precede it. If a move precedes no variant of the route, it comes last, except for a rematch,
// which is left out with its cure.
func Legs(l catalog.Lesson, moves []catalog.Move) (legs []Leg) {
	variants := Of(l)
	for _, name := range variants {
		leg := Leg{Variant: name}
		for _, m := range moves {
			if m.Before == name {
				legs, leg.Introduced = append(legs, Leg{Variant: m.Variant, Move: &m}), m.Rematch
			}
		}
		legs = append(legs, leg)
	}
	for _, m := range moves {
		if !m.Rematch && !slices.Contains(variants, m.Before) {
			legs = append(legs, Leg{Variant: m.Variant, Move: &m})
		}
	}
	return legs
}

// Start returns the variant that a link opens in a lesson that has variants. A bare link, which
// names only the lesson, opens the first of its [Legs]; the variant is then the first on the route.
// A moment or a change without a variant is about the lesson's first variant.
func Start(l catalog.Lesson, link catalog.Link) (variant string, bare bool) {
	switch {
	case link.Variant != "":
		return link.Variant, false
	case link.At != "" || link.Step != 0 || !link.IsZero():
		return l.Variants[0].Name, false
	}
	return Of(l)[0], true
}
