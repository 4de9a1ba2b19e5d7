package planner

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/uitext"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// mostChanges leaves each option of a vote a digit, including that for none of the changes.
const mostChanges = 8

var (
	whatHolds = i18n.New("Which change holds in every order?", "哪种改法在任何顺序下都不出错？")
	noChange  = i18n.New("none", "都防不住")
	someHolds = i18n.New("At least one change holds.", "至少有一种改法防得住。")
	noneHolds = i18n.New("Each change of the file breaks in some order. What would you change?",
		"文件里的每种改法，都有一种顺序能让它出错。你会怎么改？")
)

// withOwnMove reads the word "move" after a file or an incident as it is read after a lesson, unless a variant has
// that name.
func (s *shelf) withOwnMove(src source) (source, error) {
	isMove := func(name string) bool { return strings.EqualFold(name, catalog.AttackPhase) }
	if src.origin == fromLesson || !slices.ContainsFunc(src.variants, isMove) {
		return src, nil
	}
	in, err := s.load(src)
	if err != nil || slices.ContainsFunc(in.Scenario.Variants, func(v script.Variant) bool { return isMove(v.Name.Text) }) {
		return src, err
	}
	if !in.Scenario.IsPuzzle() && src.origin == fromIncident {
		return src, fmt.Errorf(`%s has no puzzle: to show its run, remove the word "move"`, src.name)
	}
	src.duel, src.variants = true, slices.DeleteFunc(slices.Clone(src.variants), isMove)
	return src, nil
}

// ownMove gives a part the puzzle of a file or an incident: its board and win, and the vote on its other variants.
func (s *shelf) ownMove(ctx context.Context, part *agenda.Part, src source) error {
	m, _, err := s.activities(ctx, src)
	if err != nil {
		return err
	}
	if n := len(m.Patches); n > mostChanges {
		return fmt.Errorf("%s has %d fixes, and a room can vote on %d: remove some variants", src.name, n, mostChanges)
	}
	in, err := s.load(src)
	if err != nil {
		return err
	}
	if part.Puzzle, err = s.puzzle(ctx, source{name: src.name, origin: src.origin}); err != nil {
		return err
	}
	row := layOutOwn(m)
	part.Duel, part.Compares, part.Needs = &row.Duel, len(src.variants) > 0, perDuel+len(m.Patches)/2
	part.Solutions = []agenda.Solution{ownResults(m, s.lang)}
	if in.Remember != "" {
		part.Solutions = append(part.Solutions, agenda.Solution{Title: uitext.Remember.In(s.lang), Text: in.Remember})
	}
	placeNotes(part, row.named, s.lang)
	return nil
}

// layOutOwn shows the lines of each change, and then the vote on them.
func layOutOwn(m *catalog.Activities) *slideRow {
	r := &slideRow{agenda.Duel{Activities: m, Vote: agenda.NoVote}, map[slideName]int{}}
	r.addPuzzle()
	if len(m.Patches) == 0 {
		return r
	}
	r.name(codeSlide)
	for i := range m.Patches {
		r.add(route.Screen{Kind: agenda.KindChange, Patch: i}, 0)
	}
	r.Activities = withNoChange(m)
	r.addPatches()
	for i, label := range changeLabels(m.Patches) {
		r.Options[i].Label = label
	}
	r.nameOptions()
	return r
}

// withNoChange returns a copy of the activities with a last patch for those who trust none of the others.
// Every vote has it, so it does not tell how many are right.
func withNoChange(m *catalog.Activities) *catalog.Activities {
	none := catalog.Patch{Label: noChange, Verdict: someHolds}
	if m.RightPatch() < 0 {
		none.Right, none.Verdict = true, noneHolds
	}
	ballot := *m
	ballot.Ask, ballot.Patches = whatHolds, append(slices.Clone(m.Patches), none)
	return &ballot
}
