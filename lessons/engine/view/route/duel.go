package route

import (
	"fmt"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/uitext"
)

// The labels of a duel's edges.
var (
	labelCode        = i18n.New("the code", "看代码")
	labelChart       = i18n.New("compare them all", "横向对比")
	labelAttack      = i18n.New("now break it", "动手复现问题")
	labelWhy         = i18n.New("why? step through it", "为什么？一步步看")
	labelPatches     = i18n.New("now fix it", "动手修复")
	labelTryPatch    = i18n.New("test this change", "验证这个改法")
	labelSeeBreak    = i18n.New("see it break", "看它怎么出错")
	labelChooseAgain = i18n.New("choose again", "重新选")
	labelBackToFix   = i18n.New("back to the fix", "回到正确的改法")
	labelSeeFix      = i18n.New("step through the fix", "单步看修复效果")
)

// activityPart returns the screens of a phase that is no variant.
func activityPart(m *catalog.Activities, phase catalog.Phase) *part {
	switch phase.Kind {
	case catalog.PhasePuzzle:
		return puzzlePart(m)
	case catalog.PhaseBoards:
		return patchedPuzzlePart(m)
	case catalog.PhaseCode:
		enter := Edge{Label: labelCode}
		if m.Sheets[phase.Name].Chart != nil {
			enter.Label = labelChart
		}
		return chain([]*Screen{{ID: ID("code " + phase.Name), Kind: KindCode, Sheet: phase.Name}}, enter)
	case catalog.PhasePatches:
		return patchPart(m)
	}
	round := m.Rounds[phase.Name]
	stops := stopScreens(round)
	switch phase.Kind {
	case catalog.PhaseAttack:
		dial := dialScreen(round)
		p := chain(append([]*Screen{dial}, stops...), Edge{Label: labelAttack})
		if len(stops) > 0 {
			dial.Next[0].Label = labelWhy
		}
		return p
	case catalog.PhaseFix:
		return chain(stops, Edge{Label: labelSeeFix})
	}
	return chain(stops, Edge{Label: labelNext.With(round.Label), Short: uitext.GoOn})
}

func dialID(round string) ID { return ID("dial " + round) }

func verdictID(patch int) ID { return ID(fmt.Sprintf("verdict %d", patch)) }

func dialScreen(r *catalog.Round) *Screen {
	s := &Screen{ID: dialID(r.Name), Kind: KindDial, Round: r.Name}
	if r.HasGoal() {
		s.Show = Way{{To: s.ID, Label: labelShow}}
	}
	return s
}

func stopScreens(r *catalog.Round) (screens []*Screen) {
	key := catalog.RoundKey(r.Name)
	for i := range r.Positions[r.Shown].Stops {
		screens = append(screens, &Screen{ID: ID(fmt.Sprintf("why %d %s", i, key)), Kind: KindWhy, Round: key, Stop: i})
	}
	return screens
}

// patchPart returns the choice and a verdict for each patch. A wrong one leads to a dial that breaks it,
// and from there to the choice, or to the right verdict if the reader has seen that.
func patchPart(d *catalog.Activities) *part {
	choice := &Screen{ID: "mend", Kind: KindPatches, Round: catalog.AttackPhase}
	p := &part{screens: []*Screen{choice}, enter: Edge{To: choice.ID, Label: labelPatches}, back: []*Way{&choice.Back}}
	right := verdictID(d.RightPatch())
	for i, patch := range d.Patches {
		verdict := &Screen{ID: verdictID(i), Kind: KindVerdict, Patch: i, Back: Way{{To: choice.ID}}}
		choice.Choices = append(choice.Choices, Edge{To: verdict.ID, Label: labelTryPatch})
		p.screens = append(p.screens, verdict)
		if patch.Right {
			choice.Next = Way{{To: verdict.ID, Label: labelShow}}
			p.onward, p.reenter = []*Way{&verdict.Next}, Way{{To: verdict.ID}}
			continue
		}
		dial := dialScreen(d.Rounds[patch.LastRound()])
		dial.Next = Way{{To: choice.ID, Label: labelChooseAgain, Unless: []ID{right}}, {To: right, Label: labelBackToFix}}
		dial.Back = Way{{To: verdict.ID}}
		verdict.Next = Way{{To: dial.ID, Label: labelSeeBreak}}
		p.screens = append(p.screens, dial)
	}
	return p
}

// Dials holds the position of each dial that the reader has turned, by round.
type Dials map[string]int

// Guessing reports whether a round's dial still hides its results. Setting its position ends that.
func (dials Dials) Guessing(r *catalog.Round) bool {
	_, turned := dials[r.Name]
	return r.HasGoal() && !turned
}

// Position returns the position whose run a screen with a round shows. A dial with a goal starts at a harmless
// value. Any other screen shows the run where a wrong patch breaks, or where the reader has broken the lock.
func (dials Dials) Position(d *catalog.Activities, s *Screen) int {
	round := d.Rounds[s.Round]
	at, turned := dials[s.Round]
	if s.Kind == KindDial && (turned || round.HasGoal()) {
		return at
	}
	return round.PlayedPosition(dials[catalog.AttackPhase])
}
