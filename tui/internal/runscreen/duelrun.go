package runscreen

import "github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"

// DuelRun names a run of a duel. It is drawn like any other, but shares its layout with the runs of its round.
type DuelRun struct {
	*Activities
	RoundName string
	Position  int // of the round's dial, from 0
}

// Round returns the run's round.
func (r *DuelRun) Round() *catalog.Round { return r.Rounds[r.RoundName] }

// Result returns the run's position in its round.
func (r *DuelRun) Result() *catalog.Position { return &r.Round().Positions[r.Position] }

// Run returns the prepared run.
func (r *DuelRun) Run() *Prepared { return r.Runs(r.RoundName)[r.Position] }

// HasDial reports whether the round has more than one run.
func (r *DuelRun) HasDial() bool { return len(r.Round().Positions) > 1 }

// ShowDuelRun makes the view show a duel's run in place of a variant.
func (v *View) ShowDuelRun(r *DuelRun) {
	v.DuelRun, v.MainVariants, v.Follows, v.Guesses = r, nil, false, nil
	v.Shown = Variant{Run: r.Run(), Hidden: true}
	v.Shown.Name, v.Shown.Label = r.RoundName, r.Round().Label.In(v.Lang)
}
