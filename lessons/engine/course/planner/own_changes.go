package planner

import (
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/listing"
)

// longestQuote is the most characters of a line that an option of a vote quotes.
const longestQuote = 40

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

// changeLabels returns the options of a vote on some patches. A patch whose words would be those of another has only
// its letter.
func changeLabels(patches []catalog.Patch) (labels []i18n.Text) {
	var worded []i18n.Text
	for i, p := range patches {
		worded = append(worded, changeLabel(p, slices.Concat(patches[:i], patches[i+1:])))
	}
	for i, label := range worded {
		if label.IsZero() || slicex.Count(worded, func(other i18n.Text) bool { return other == label }) > 1 {
			label = agenda.ChangeTitle.With(agenda.Letter(i))
		}
		labels = append(labels, label)
	}
	return labels
}

// changeLabel names a patch by a change that the others lack, and by one that it shares with them.
// A patch that only combines their changes is named by two of those.
func changeLabel(p catalog.Patch, others []catalog.Patch) i18n.Text {
	var own, shared []i18n.Text
	for _, change := range changesOf(p) {
		if slices.ContainsFunc(others, func(o catalog.Patch) bool { return slices.Contains(changesOf(o), change) }) {
			shared = append(shared, change)
		} else {
			own = append(own, change)
		}
	}
	named := slices.Concat(own[:min(len(own), 1)], shared)
	return i18n.Join(i18n.New(", ", "，"), named[:min(len(named), 2)]...)
}

// changesOf words the lines that a patch adds, edits or moves, and then those that it removes.
func changesOf(p catalog.Patch) (changes []i18n.Text) {
	has := func(sign, text string) bool {
		return slices.Contains(p.Lines, catalog.CodeLine{Sign: sign, Text: text})
	}
	var removed []string
	for _, l := range p.Lines {
		if l.Sign == "-" && !has("+", l.Text) {
			removed = append(removed, l.Text)
		}
	}
	for _, l := range p.Lines {
		if l.Sign != "+" {
			continue
		}
		old := slices.IndexFunc(removed, func(text string) bool { return headOf(text) == headOf(l.Text) })
		switch {
		case has("-", l.Text):
			changes = append(changes, movesLine.With(quoted(l.Text)))
		case old >= 0:
			changes = append(changes, editOf(removed[old], l.Text))
			removed = slices.Delete(removed, old, old+1)
		default:
			changes = append(changes, addsLine.With(quoted(l.Text)))
		}
	}
	for _, text := range removed {
		changes = append(changes, removesLine.With(quoted(text)))
	}
	return changes
}

// lineHead matches a line's client, if it has one, and its variable or else its first word.
var lineHead = regexp.MustCompile(`^([AB]: )?\S*( =)?`)

func headOf(line string) string { return lineHead.FindString(line) }

// editOf words the difference between two lines with the same head.
func editOf(before, after string) i18n.Text {
	head := headOf(after)
	old, words := listing.Words(before[len(head):]), listing.Words(after[len(head):])
	gap := " "
	for len(old) > 0 && len(words) > 0 && old[0] == words[0] {
		old, words, gap = old[1:], words[1:], " … "
	}
	for len(old) > 0 && len(words) > 0 && old[len(old)-1] == words[len(words)-1] {
		old, words = old[:len(old)-1], words[:len(words)-1]
	}
	if len(words) == 0 {
		return removesLine.With(quoted(strings.Join(old, " ")))
	}
	return addsLine.With(head + gap + quoted(strings.Join(words, " ")))
}

func quoted(line string) string { return listing.Abridge(line, longestQuote) }
