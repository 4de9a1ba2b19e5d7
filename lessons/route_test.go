package lessons_test

import (
	"slices"
	"testing"

	"github.com/lockstep-sim/lockstep/lessons"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/script"
)

func TestRouteOf_everyLesson(t *testing.T) {
	for _, id := range scenarios.List() {
		sc, err := scenarios.Load(id)
		if err != nil {
			t.Fatal(err)
		}
		r := lessons.RouteOf(id)
		if len(r.Variants) == 0 || len(r.Variants) > 4 || len(r.Pair) != 0 && len(r.Pair) != 2 {
			t.Errorf("routes.txt needs a line for %s with one to four variants, and two or none in [ ]; it has %+v", id, r)
		}
		for i, name := range r.Variants {
			if sc.Variant(name) == nil || slices.Index(r.Variants, name) != i {
				t.Errorf("%s: variant %s is unknown or repeated", id, name)
			}
		}
		if r.BreakAt != "" && !slices.ContainsFunc(sc.Marks, func(m script.Mark) bool { return m.Name.Text == r.BreakAt }) {
			t.Errorf("%s: there is no mark %s to break it at", id, r.BreakAt)
		}
		if r.BreakAt != "" && (id != "redis/02-del-mis-delete" || lessons.Path()[4] != "redis/15-long-pause") {
			t.Errorf("%s: lessondata/dares.json speaks only of redis/02, and of lesson 5 as the one on pauses", id)
		}
		if onPath := slices.Contains(lessons.Path(), id); onPath != (lessons.Tour(id) != nil) {
			t.Errorf("%s: the tour is %v", id, lessons.Tour(id))
		}
	}
}

func TestRouteOf_unknownID(t *testing.T) {
	for _, id := range []string{"", "redis/02", "redis/02-mine", "../en/redis/02-del-mis-delete"} {
		if r := lessons.RouteOf(id); r.Variants != nil {
			t.Errorf("%q has the route %+v", id, r)
		}
	}
}
