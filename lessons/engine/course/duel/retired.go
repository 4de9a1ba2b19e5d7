package duel

import (
	"sync"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/manifest"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

// retiredFiles holds lessons/retired.yaml, by lesson.
var retiredFiles = sync.OnceValue(func() (all map[string]*file) {
	if _, err := manifest.Decode("retired.yaml", &all); err != nil {
		return nil // TestRetiredRun fails
	}
	return all
})

// Retired reports whether a lesson once had a round or a sheet of that name, which stored progress or a link may name.
func Retired(id, name string) bool {
	f := retiredFiles()[id]
	if f == nil {
		return false
	}
	_, isRound := f.Rounds[name]
	_, isSheet := f.Sheets[name]
	return isRound || isSheet
}

// runLabel implements [catalog.Puzzle.RunLabel].
func (r *rules) runLabel(name string) i18n.Text {
	round, position, _ := catalog.ParseRunName(name)
	if _, isWin := catalog.ParseWinName(round); isWin {
		return r.Puzzle.Boards[0].Label
	}
	if !Retired(r.id, round) {
		return i18n.Text{}
	}
	f := retiredFiles()[r.id]
	_, labels := f.dialOf(round).positions()
	switch values := f.valuesOf(round); {
	case position >= len(values):
		return i18n.Text{}
	case len(values) == 1:
		return f.Rounds[round].Label
	}
	return i18n.Sprintf("%s, %s", "%s，%s", f.Rounds[round].Label, labels[position])
}
