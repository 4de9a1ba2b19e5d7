package lessons

import "slices"

// firstLessons lists the path.
var firstLessons = []string{
	"why/01-local-mutex",
	"redis/01-setnx-expire-crash",
	"redis/02-del-mis-delete",
	"redis/05-watchdog",
	"redis/15-long-pause",
	"fencing/01-stale-write",
	"why/04-second-defence",
	"redis/09-failover",
	"zookeeper/02-herd",
	"choose/02-holder-pause",
}

// Path returns the IDs of the ten lessons that a newcomer should take first, in order.
func Path() []string { return slices.Clone(firstLessons) }

// Tour returns the variants of a lesson that a newcomer should see, in order. It returns
// nil for a lesson that is not on the [Path]; [RouteOf] knows all lessons.
func Tour(id string) []string {
	if !slices.Contains(firstLessons, id) {
		return nil
	}
	return RouteOf(id).Variants
}
