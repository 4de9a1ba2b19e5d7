package variants

import (
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
)

// Phases returns the phases of the route, or nil if it only leads through variants.
func (vs *Set) Phases() []catalog.Phase { return vs.phases }

// Activities returns the lesson's sheets and duel, or nil if they are not loaded.
func (vs *Set) Activities() *runscreen.Activities { return vs.activities }

// SetActivities keeps the loaded activities. Nil means that loading failed, so the link opens a variant.
func (vs *Set) SetActivities(m *runscreen.Activities) {
	vs.activities = m
	if m == nil {
		vs.linkedPhase = ""
	}
}

// IsAfter reports whether a screen of an activity comes after a phase.
func (vs *Set) IsAfter(s *route.Screen, phase string) bool {
	index := func(name string) int {
		return slices.IndexFunc(vs.phases, func(l catalog.Phase) bool { return l.Name == name })
	}
	return s.Kind == route.KindRemember || index(phase) >= 0 && index(s.Phase) > index(phase)
}

// DuelRunOf returns the duel's run that has a name, or nil if it is a variant's or the activities are not loaded.
func (vs *Set) DuelRunOf(name string) *runscreen.DuelRun {
	round, position, ok := catalog.ParseRunName(name)
	m := vs.activities
	if !ok || m == nil {
		return nil
	}
	key := catalog.RoundKey(round)
	if r := m.Rounds[key]; r == nil || r.Name != round || position >= len(r.Positions) {
		return nil
	}
	return &runscreen.DuelRun{Activities: m, RoundName: key, Position: position}
}

// isOfDuel reports whether a name is that of a round's run, or of one that only a saved change uses.
func (vs *Set) isOfDuel(name string) bool {
	return vs.DuelRunOf(name) != nil || !vs.puzzleLabel(name).IsZero()
}

// puzzleLabel returns the [catalog.Puzzle.RunLabel] of a name, or the zero text.
func (vs *Set) puzzleLabel(name string) i18n.Text {
	if vs.activities == nil || vs.activities.Puzzle == nil {
		return i18n.Text{}
	}
	return vs.activities.Puzzle.RunLabel(name)
}

// LabelOf returns what the user calls a variant or a duel's run.
func (vs *Set) LabelOf(name string) string {
	r := vs.DuelRunOf(name)
	switch label := vs.puzzleLabel(name); {
	case !label.IsZero():
		return label.In(vs.app.Lang)
	case r == nil:
		return catalog.LabelIn(vs.lesson, name)
	case r.HasDial():
		return i18n.Sprintf("%s, %s", "%s，%s", r.Round().Label, r.Round().Values[r.Position]).In(vs.app.Lang)
	}
	return r.Round().Label.In(vs.app.Lang)
}
