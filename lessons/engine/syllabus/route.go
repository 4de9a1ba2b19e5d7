package syllabus

import (
	"slices"

	"github.com/lockstep-sim/lockstep/lessons/engine/course/manifest"
)

// Route is the way through a lesson, and what its screens emphasise.
type Route struct {
	Variants []string // those that make the lesson's point, in order
	Pair     []string // the two that the ending compares; nil means the first wrong one and the last
	// Headline and Ending name a kind, optionally with a client or a resource: "wait:B".
	// An empty Ending asks the headline's question.
	Headline, Ending string
	Messages         bool // the order of commands is the point
}

// RouteOf returns the route of a lesson, or the zero Route for an unknown ID.
func RouteOf(id string) Route {
	m := manifest.Of(id)
	return Route{
		Variants: slices.Clone(m.MainVariants),
		Pair:     slices.Clone(m.Pair),
		Headline: m.Headline,
		Ending:   m.Ending,
		Messages: m.Messages,
	}
}
