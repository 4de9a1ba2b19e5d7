package syllabus

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/lockstep-sim/lockstep/lessons/engine/course/manifest"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

// teachingOrder returns all lessons in the order in which they are taken.
func teachingOrder() []string {
	ids := Path()
	for _, level := range []catalog.Level{catalog.More, catalog.Advanced} {
		for _, c := range Chapters() {
			ids = append(ids, slices.DeleteFunc(c.Lessons(), func(id string) bool { return LevelOf(id) != level })...)
		}
	}
	return ids
}

func TestOrder_followsTheChapters(t *testing.T) {
	if diff := cmp.Diff(manifest.Order(), teachingOrder()); diff != "" {
		t.Errorf("order.yaml must list more and advanced lessons chapter by chapter (-file +want):\n%s", diff)
	}
}
