package library

import (
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/course/lookup"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

// Find implements [catalog.Finder]. The first call builds the index.
func (*Library) Find(query string) []string {
	index, err := lookup.Embedded()
	if err != nil {
		return nil // opening the malformed lesson reports the error
	}
	found := slicex.Filter(index.Parse(query).Find(), func(m lookup.Match) bool { return m.Kind == lookup.Lesson })
	return slicex.Map(found, func(m lookup.Match) string { return m.ID })
}

var _ catalog.Finder = (*Library)(nil)
