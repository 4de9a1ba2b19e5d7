package planner

import (
	"cmp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

// longestQuote is the most characters of a line that an option of a vote quotes.
const longestQuote = 36

var (
	changeHolds  = i18n.New("A change that holds: %s", "防得住的改法：%s")
	changeBreaks = i18n.New("A change that breaks: %s", "防不住的改法：%s")
	resultsTitle = i18n.New("What the search found", "搜索的结果")

	addsLine    = i18n.New("with “%s”", "用“%s”")
	movesLine   = i18n.New("with “%s” moved", "移动“%s”")
	removesLine = i18n.New("without “%s”", "去掉“%s”")
)

// ownFixSlides returns a slide for each patch of a user's puzzle, and one with all results.
func ownFixSlides(m *catalog.Activities, lang i18n.Lang) (slides []agenda.Solution) {
	for _, p := range m.Patches {
		title := changeBreaks
		if p.Right {
			title = changeHolds
		}
		lines := slicex.Map(p.Lines, func(l catalog.CodeLine) string { return cmp.Or(l.Sign, " ") + " " + l.Text })
		text := paragraphs(fenced("diff", strings.Join(lines, "\n")), p.Verdict.In(lang))
		slides = append(slides, agenda.Solution{Title: title.With(p.Label).In(lang), Text: text})
	}
	return append(slides, ownResults(m, lang))
}

// ownResults returns the slide that says which variants of a user's puzzle hold, and what that leaves out.
func ownResults(m *catalog.Activities, lang i18n.Lang) agenda.Solution {
	if len(m.Patches) == 0 {
		return agenda.Solution{Title: fixTitle.In(lang), Text: noOwnFix.In(lang)}
	}
	win := m.Rounds[catalog.WinRound].Positions[0].Recording
	return agenda.Solution{Title: resultsTitle.In(lang), Text: catalog.TextIn(win, lang).Summary}
}

// changeLabel names a patch by one of its changes, if possible by one that the other patches lack.
func changeLabel(patches []catalog.Patch, index int) i18n.Text {
	own, others := changesOf(patches[index]), []i18n.Text{}
	for i, p := range patches {
		if i != index {
			others = append(others, changesOf(p)...)
		}
	}
	for _, change := range own {
		if !slices.Contains(others, change) {
			return change
		}
	}
	if len(own) > 0 {
		return own[0]
	}
	return agenda.ChangeTitle.With(agenda.Letter(index))
}

// changesOf words the lines that a patch adds or moves, and then those that it removes.
func changesOf(p catalog.Patch) []i18n.Text {
	var added, removed []i18n.Text
	for _, l := range p.Lines {
		has := func(sign string) bool { return slices.Contains(p.Lines, catalog.CodeLine{Sign: sign, Text: l.Text}) }
		quote := l.Text
		if letters := []rune(quote); len(letters) > longestQuote {
			quote = string(letters[:longestQuote-1]) + "…"
		}
		switch {
		case l.Sign == "+" && has("-"):
			added = append(added, movesLine.With(quote))
		case l.Sign == "+":
			added = append(added, addsLine.With(quote))
		case l.Sign == "-" && !has("+"):
			removed = append(removed, removesLine.With(quote))
		}
	}
	return append(added, removed...)
}
