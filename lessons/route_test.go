package lessons_test

import (
	"testing"

	"github.com/lockstep-sim/lockstep/lessons"
)

func TestRouteOf_returnsACopy(t *testing.T) {
	const id = "redis/09-failover"
	changed := lessons.RouteOf(id)
	changed.Variants[0], changed.Pair[0] = "mine", "mine"
	if r := lessons.RouteOf(id); r.Variants[0] != "async" || r.Pair[0] != "async" {
		t.Errorf("a caller has changed the route to %+v", r)
	}
}

func TestRouteOf_unknownID(t *testing.T) {
	for _, id := range []string{"", "order", "redis/02", "redis/02-mine", "../lessons/redis/02-del-mis-delete"} {
		if r := lessons.RouteOf(id); r.Variants != nil {
			t.Errorf("%q has the route %+v", id, r)
		}
	}
}
