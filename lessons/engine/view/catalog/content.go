package catalog

import (
	"context"

	"github.com/lockstep-sim/lockstep/base/i18n"
)

// Content is everything that a view can show. Only Library is required: a view leaves out the
// keys and menu entries of each other field that is nil.
type Content struct {
	Library

	Lab      Lab      // what-if
	Practice Practice // the exercises

	// NoExercises says that the program lacks lockstep practice. Otherwise a view without Practice names its commands.
	NoExercises bool

	// Find returns the texts that match a query, best first.
	Find func(query string) []Findable

	// Browse serves the pages until the program ends, and starts a browser at a lesson, or at
	// the front page if id is empty.
	Browse func(ctx context.Context, id string, lang i18n.Lang) (Served, error)
}

// Served is the result of [Content.Browse].
type Served struct {
	Address string
	Started bool      // a browser was found
	Notice  i18n.Text // plain text about the address; usually empty
}
