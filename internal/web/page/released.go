package page

import "github.com/lockstep-sim/lockstep/internal/model/catalog"

// mostPicks is the highest N of a released link with "pick=N".
const mostPicks = 4

// winningPicks holds the N that broke the lock, for the lessons whose dial is a scale.
var winningPicks = map[string]int{
	"fencing/01-stale-write":      3,
	"redis/02-del-mis-delete":     2,
	"redis/05-watchdog":           3,
	"redis/09-failover":           2,
	"redis/13-redlock-clock-jump": 2,
	"redis/15-long-pause":         4,
	"zookeeper/02-herd":           4,
}

// ReleasedPicks returns, at index N-1, the position of the dial that a link with "pick=N" opens:
// the same place or, on a scale, a value with the same outcome.
func ReleasedPicks(id string, d *catalog.Duel) []int {
	positions := make([]int, min(mostPicks, len(d.Values)))
	for i := range positions {
		if d.Places {
			positions[i] = i
		} else if i+1 == winningPicks[id] {
			positions[i] = d.Attack().Shown
		}
	}
	return positions
}
