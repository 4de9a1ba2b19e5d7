package extras

import (
	"testing"

	"github.com/rivo/uniseg"

	"github.com/lockstep-sim/lockstep/internal/extras/reallib"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

func TestLabels_everyVariant(t *testing.T) {
	for _, lang := range syllabus.Langs {
		var entries []catalog.Lesson
		for _, c := range Content(nil).Chapters(lang) {
			entries = append(entries, c.Lessons...)
		}
		for _, s := range reallib.Stories() {
			entry, _ := Content(nil).Unlisted(s.ID, lang)
			entries = append(entries, entry)
		}
		for _, l := range entries {
			taken := map[string]bool{}
			for _, v := range l.Variants {
				if v.Label == "" || taken[v.Label] || uniseg.StringWidth(v.Label) > 24 {
					t.Errorf("%s, %s, %s: the label %q is missing, taken or too long", l.ID, v.Name, lang, v.Label)
				}
				taken[v.Label] = true
			}
		}
	}
}
