package runscreen

import (
	"cmp"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

var (
	textCodeTab  = i18n.New("the code", "代码")
	textChartTab = i18n.New("side by side", "对比")
	textMendTab  = i18n.New("your fix", "你来修")
)

// Board is a screen of material in place of a variant: a sheet, a dial, a stop, the patches, or their strips.
type Board struct {
	*Material
	// Screen needs only its Kind, and the Sheet, Round or Patch that this kind shows.
	Screen   *route.Screen
	Position int          // of the round's dial, from 0
	Step     int          // of that position's run; only for [route.KindWhy]
	Visited  map[int]bool // the positions whose results the attack's dial shows, besides Position
	Tried    map[int]bool // the patches whose verdicts are known
	Unaided  bool         // the learner has not been shown where the attack wins
}

// Round returns the round of a dial or a stop, and nil on other screens.
func (b *Board) Round() *catalog.Round {
	if b.Screen.Round == "" {
		return nil
	}
	return b.Duel.Rounds[b.Screen.Round]
}

// Result returns the chosen position of the round.
func (b *Board) Result() *catalog.Position { return &b.Round().Positions[b.Position] }

// Run returns the run of that position.
func (b *Board) Run() *Prepared { return b.Runs(b.Screen.Round)[b.Position] }

// hasDial reports whether the round has more than one run.
func (b *Board) hasDial() bool { return len(b.Round().Positions) > 1 }

// patch returns the patch that the round attacks, or nil.
func (b *Board) patch() *catalog.Patch {
	for i := range b.Duel.Patches {
		if p := &b.Duel.Patches[i]; slices.Contains(p.Rounds, b.Screen.Round) {
			return p
		}
	}
	return nil
}

// ShowBoard makes the view show a board. Choose then receives the position or the patch that is clicked,
// and Pointer highlights a patch. A board of [route.KindRemember] also needs End.
func (v *View) ShowBoard(b *Board) {
	v.Board, v.Route, v.Follows, v.Guesses, v.Hits = b, nil, false, nil, nil
	v.Shown = Variant{Run: v.Shown.Run, Hidden: true}
	var label i18n.Text
	switch s := b.Screen; s.Kind {
	case route.KindCode:
		v.Shown.Name, label = s.Sheet, textCodeTab
		if b.Sheets[s.Sheet].Chart != nil {
			label = textChartTab
		}
	case route.KindMend, route.KindVerdict:
		v.Shown.Name, label = catalog.MendLeg, textMendTab
	case route.KindRemember:
		v.Shown.Run = b.Runs(catalog.AttackLeg)[0]
	default:
		v.Shown.Name, v.Shown.Run, label = cmp.Or(s.Leg, s.Round), b.Run(), b.Round().Label
		v.Step, v.Future = b.Step, b.hasDial() && v.Colors != looks.NoColor // only colours make steps faint
		if s.Kind == route.KindDial {
			v.Step, v.Future = b.Run().Trace.Len(), false
		}
	}
	v.Shown.Label = label.In(v.Lang)
}

// Shows reports whether the view shows a board of a kind.
func (v *View) Shows(kind route.Kind) bool { return v.Board != nil && v.Board.Screen.Kind == kind }

// showsPoster reports whether the view shows a board without a run.
func (v *View) showsPoster() bool { return v.Board != nil && v.Board.Round() == nil }

// say wraps plain text.
func (v *View) say(text i18n.Text, look cells.Look, width int) []cells.Line {
	if text.IsZero() {
		return nil
	}
	return cells.Wrap(cells.Line{{Text: text.In(v.Lang), Look: look}}, width)
}
