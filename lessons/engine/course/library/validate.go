package library

import (
	"cmp"
	"errors"

	"github.com/lockstep-sim/lockstep/lessons"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/duel"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/manifest"
	"github.com/lockstep-sim/lockstep/scenarios"
)

// Malformed is the error for a built-in lesson whose files have mistakes. It has a line "file:line: message" for each.
type Malformed struct{ Err error }

// Error returns those lines.
func (m Malformed) Error() string { return m.Err.Error() }

// Unwrap returns the mistakes.
func (m Malformed) Unwrap() error { return m.Err }

// validate returns [Malformed] if id is a built-in lesson that cannot be opened. It runs nothing.
func (l *Library) validate(id string) error {
	if l.Watches(id) || outlines()[id] == nil {
		return nil
	}
	_, err := manifest.Once(id, func() (none struct{}, err error) {
		sc, err := scenarios.Load(id)
		if err != nil {
			return none, err
		}
		_, en := lessons.Load(id, lessons.English)
		_, zh := lessons.Load(id, lessons.Chinese)
		return none, errors.Join(cmp.Or(en, zh), duel.Validate(sc))
	})
	if err != nil {
		return Malformed{err}
	}
	return nil
}
