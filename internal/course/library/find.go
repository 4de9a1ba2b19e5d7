package library

import (
	"github.com/lockstep-sim/lockstep/internal/course/lookup"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

// Find implements [catalog.Finder]. The first call builds the index.
func (*Library) Find(query string) []string {
	index, err := lookup.Embedded()
	if err != nil {
		return nil // opening the malformed lesson reports the error
	}
	var ids []string
	for _, m := range index.Parse(query).Find() {
		if m.Kind == lookup.Lesson {
			ids = append(ids, m.ID)
		}
	}
	return ids
}

var _ catalog.Finder = (*Library)(nil)
