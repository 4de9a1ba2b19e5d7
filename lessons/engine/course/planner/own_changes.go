package planner

import (
	"regexp"
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

var (
	changeHolds  = i18n.New("A change that holds: %s", "防得住的改法：%s")
	changeBreaks = i18n.New("A change that breaks: %s", "防不住的改法：%s")
	resultsTitle = i18n.New("What the search found", "搜索的结果")
)

// ownFixSlides returns a slide for each patch of a user's puzzle, and one with all results.
func ownFixSlides(m *catalog.Activities, lang i18n.Lang) (slides []agenda.Solution) {
	for i, p := range m.Patches {
		verdict := p.Verdict
		if p.Right {
			verdict = m.Puzzle.Boards[i+1].Verdict
		}
		text := paragraphs(asDiff(p.Lines), verdict.In(lang))
		slides = append(slides, agenda.Solution{Title: patchTitle(p).In(lang), Text: text})
	}
	return append(slides, ownResults(m, lang))
}

// patchTitle names a user's patch, and says whether it holds.
func patchTitle(p catalog.Patch) i18n.Text {
	if p.Right {
		return changeHolds.With(p.Label)
	}
	return changeBreaks.With(p.Label)
}

// ownResults returns the slide that says which variants of a user's puzzle hold, and what that leaves out.
func ownResults(m *catalog.Activities, lang i18n.Lang) agenda.Solution {
	if len(m.Patches) == 0 {
		return agenda.Solution{Title: fixTitle.In(lang), Text: noOwnFix.In(lang)}
	}
	win := m.Rounds[catalog.WinRound].Positions[0].Recording
	return agenda.Solution{Title: resultsTitle.In(lang), Text: catalog.TextIn(win, lang).Summary}
}

// telltale matches a variant's name that could tell a room whether the variant holds.
var telltale = regexp.MustCompile(`(?i)(^|[^a-z])((bug|hot)?fix(ed)?|patched|bug(gy)?|racy|good|bad|best|wors[et]|right|wrong|` +
	`(in)?correct|(un)?safe|ok|holds|breaks|fails|broken|naive|solution)($|[^a-z])`)

// changeLabels returns the options of a vote on a user's patches, which are their names. If one of those could tell
// the answer, all have only their letters.
func changeLabels(patches []catalog.Patch) (labels []i18n.Text) {
	tells := slices.ContainsFunc(patches, func(p catalog.Patch) bool { return telltale.MatchString(p.Label.En) })
	for i, p := range patches {
		label := p.Label
		if tells {
			label = agenda.ChangeTitle.With(agenda.Letter(i))
		}
		labels = append(labels, label)
	}
	return labels
}
