package syllabus_test

import (
	"testing"

	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
)

func TestRouteOf_returnsACopy(t *testing.T) {
	const id = "redis/09-failover"
	changed := syllabus.RouteOf(id)
	changed.Variants[0], changed.Pair[0] = "mine", "mine"
	if r := syllabus.RouteOf(id); r.Variants[0] != "async" || r.Pair[0] != "async" {
		t.Errorf("a caller has changed the route to %+v", r)
	}
}

func TestRouteOf_unknownID(t *testing.T) {
	for _, id := range []string{"", "order", "redis/02", "redis/02-mine", "../lessons/redis/02-del-mis-delete"} {
		if r := syllabus.RouteOf(id); r.Variants != nil {
			t.Errorf("%q has the route %+v", id, r)
		}
	}
}
