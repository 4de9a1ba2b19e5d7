package lessons

import (
	"slices"
	"testing"

	"github.com/lockstep-sim/lockstep/scenarios"
)

// teachingOrder returns all lessons in the order in which they are taken.
func teachingOrder() []string {
	ids := Path()
	for _, stage := range []Stage{More, Advanced} {
		for _, c := range Chapters() {
			ids = append(ids, slices.DeleteFunc(c.Lessons(), func(id string) bool { return StageOf(id) != stage })...)
		}
	}
	return ids
}

func TestStageOf_everyLesson(t *testing.T) {
	if got := slices.Sorted(slices.Values(teachingOrder())); !slices.Equal(got, scenarios.List()) {
		t.Errorf("the manifests must mark the lessons of path.go as course, and all others as more or advanced; they give %q", got)
	}
	order := teachingOrder()
	for _, c := range Chapters() {
		if !slices.IsSortedFunc(c.Lessons(), func(a, b string) int { return slices.Index(order, a) - slices.Index(order, b) }) {
			t.Errorf("order.yaml must list the course, then more, then advanced; it has %q", c.Lessons())
		}
	}
}
