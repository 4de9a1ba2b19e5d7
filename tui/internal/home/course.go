package home

import (
	"slices"
	"strconv"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/board"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// courseRow is a lesson of the course, or the ending of a part, in the current language.
type courseRow struct {
	catalog.Lesson               // of an ending, only the ID and the title
	ends           *catalog.Part // nil for a lesson
	label          string        // before the title: a number, or an approach on its first row
	minutes        int           // 0 if unknown
}

// courseRows lists the course. Its first row always begins an act.
func courseRows(app *screen.App) (rows []courseRow) {
	lib := app.Library
	for _, part := range lib.Parts() {
		for _, id := range part.Lessons {
			row := courseRow{Lesson: app.Chapters.Find(id), minutes: lib.Minutes(id)}
			if n := lib.Number(id); n > 0 {
				row.label = strconv.Itoa(n)
			} else if a := lib.ApproachOf(id); slices.Index(a.Lessons, id) == 0 {
				row.label = app.Text(a.Name)
			}
			rows = append(rows, row)
		}
		ending := courseRow{Lesson: catalog.Lesson{ID: part.Ending, Title: app.Text(board.Title(part.Ending))}, ends: &part}
		if part.Ending == catalog.FinaleID {
			ending.label, ending.minutes = app.Text(catalog.FinaleLabel), catalog.FinaleMinutes
		}
		rows = append(rows, ending)
	}
	if rows[0].Act == "" {
		rows[0].Act = app.Text(i18n.New("The course", "入门课程"))
	}
	return rows
}

// counts reports whether the row can be finished, and so counts towards the learner's progress.
func (r courseRow) counts() bool { return r.ends == nil || r.ID == catalog.FinaleID }

func (s *Screen) rowOf(id string) int {
	return slices.IndexFunc(s.course, func(r courseRow) bool { return r.ID == id })
}

// act returns the rows of the act that contains a row.
func (s *Screen) act(i int) []courseRow {
	first, end := i, i+1
	for s.course[first].Act == "" {
		first--
	}
	for end < len(s.course) && s.course[end].Act == "" {
		end++
	}
	return s.course[first:end]
}

// hasNewDuel reports whether the learner finished a lesson's variants, and has never seen its duel.
func (s *Screen) hasNewDuel(id string) bool {
	state := s.app.Progress.Lesson(id)
	played := state.Broke || s.app.Progress.Shown(id, catalog.AttackPhase)
	hasDuel := screen.FindPhase(s.app.Library.Phases(id), catalog.AttackPhase).Name != ""
	return state.Done && len(state.Seen) > 0 && !played && hasDuel
}
