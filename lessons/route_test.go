package lessons_test

import (
	"slices"
	"testing"

	"github.com/lockstep-sim/lockstep/lessons"
	"github.com/lockstep-sim/lockstep/scenarios"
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
	}
}

func TestRouteOf_unknownID(t *testing.T) {
	for _, id := range []string{"", "redis/02", "redis/02-mine", "../en/redis/02-del-mis-delete"} {
		if r := lessons.RouteOf(id); r.Variants != nil {
			t.Errorf("%q has the route %+v", id, r)
		}
	}
}
