package screen

import (
	"fmt"
	"slices"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/match"
)

// TextSearch is an incremental search through the steps of a run or the text of a page.
type TextSearch struct {
	Prompt
	Hits   match.Hits
	Origin int    // the step or offset at which the search began
	before string // the previous query, which escape restores
}

// Begin opens the prompt for a new query at a step or offset.
func (s *TextSearch) Begin(at int) {
	s.before = s.Value()
	s.SetValue("")
	s.Active, s.Hits, s.Origin = true, nil, at
}

// Take handles a key in the prompt. It returns the position to show (the first hit, the
// origin, or -1 to stay) and a notice for the footer, which is usually empty.
func (s *TextSearch) Take(msg tea.KeyPressMsg, lang i18n.Lang, find func(query string) match.Hits) (at int, notice string) {
	switch msg.Code {
	case tea.KeyEnter:
		s.Active = false
		if s.Value() != "" && len(s.Hits) == 0 {
			notice = i18n.New("nothing found for %q", "没有找到 %q").Format(lang, s.Value())
		}
		return -1, notice
	case tea.KeyEsc:
		s.Active = false
		s.SetValue(s.before)
	default:
		s.Edit(msg)
	}
	s.Hits = find(s.Value())
	if s.Active && len(s.Hits) > 0 {
		return s.Hits.Next(s.Origin-1, 1), ""
	}
	return s.Origin, ""
}

// Remark returns the number of the hit at a position and the total, such as "2/9".
func (s *TextSearch) Remark(at int) string {
	i, on := slices.BinarySearch(s.Hits, at)
	if on {
		i++
	}
	return fmt.Sprintf("%d/%d", i, len(s.Hits))
}

// WhyNoHits returns why there is no hit to move to, or no text if there is one.
func (s *TextSearch) WhyNoHits() i18n.Text {
	if s.Value() == "" {
		return i18n.New("nothing has been searched for", "尚未搜索")
	}
	return ReasonIf(len(s.Hits) == 0, i18n.New("the search found nothing", "搜索无结果"))
}
