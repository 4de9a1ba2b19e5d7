package planner

import (
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/lessonid"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/scenarios"
)

func allNotes(p *agenda.Part) string {
	return paragraphs(slices.Concat([]string{p.Notes, p.Closing}, p.Further, p.JavaNotes[:])...)
}

// Every lesson of the course has notes, and each note of any lesson reaches a slide.
func TestBuild_lessonsBringTheirNotes(t *testing.T) {
	for _, id := range scenarios.List() {
		notes := lessonNotes(id, i18n.English)
		if len(notes) == 0 && !slices.Contains(syllabus.Path(), id) {
			continue
		}
		narrated := mustBuild(t, "7 "+id).Parts[0]
		if notes[firstSlide] == "" || narrated.Notes != notes[firstSlide] || notes[lastSlide] == "" || narrated.Closing != notes[lastSlide] {
			t.Errorf("%s lacks its first or its last note", id)
		}
		plan := "7 " + id
		if notes[attackSlide] != "" {
			plan += " move"
		}
		if narrated.Lesson.Java != nil {
			plan += " java"
		}
		p := mustBuild(t, plan).Parts[0]
		for name, note := range notes {
			if !strings.Contains(allNotes(&p), note) {
				t.Errorf("%s: no slide has the note %q", plan, name)
			}
		}
		if dial := "`lockstep play " + lessonid.Short(id) + " --variant move`"; p.Duel != nil && p.Puzzle == nil && !strings.Contains(allNotes(&p), dial) {
			t.Errorf("%s: no note has %s", plan, dial)
		}
	}
}

func TestBuild_planNotesReplaceTheLessons(t *testing.T) {
	notes := lessonNotes("redis/02-del-mis-delete", i18n.English)
	p := mustBuild(t, "9 redis/02 move\n>> [vote] ours").Parts[0]
	if got := p.NotesAt(p.Duel.Vote, false); got != "ours" || !strings.Contains(allNotes(&p), notes[fixSlide]) {
		t.Errorf("the vote has the notes %q, or the fix has lost the lesson's", got)
	}
}
