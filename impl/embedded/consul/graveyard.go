package consul

import (
	"maps"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

const (
	// tombstoneTTL is how long the real server remembers a deletion.
	tombstoneTTL = 15 * time.Minute
	// minSweep is the number of tombstones below which none is removed.
	minSweep = 1024
)

// graveyard stores tombstones, as in Consul's state store: the index at which a key or a
// prefix was deleted. They keep the index of a list from going backwards.
type graveyard struct {
	clk        clock.Clock
	tombstones map[string]tombstone
	sweepAt    int
}

type tombstone struct {
	index uint64
	at    time.Time
}

func newGraveyard(clk clock.Clock) graveyard {
	return graveyard{clk: clk, tombstones: make(map[string]tombstone), sweepAt: minSweep}
}

// add records the deletion of a key or a prefix. It removes old tombstones whenever their
// number has doubled, so a deletion has constant amortised cost.
func (g *graveyard) add(key string, index uint64) {
	g.tombstones[key] = tombstone{index: index, at: g.clk.Now()}
	if len(g.tombstones) < g.sweepAt {
		return
	}
	maps.DeleteFunc(g.tombstones, func(_ string, v tombstone) bool { return g.expired(v) })
	g.sweepAt = max(minSweep, 2*len(g.tombstones))
}

// index returns the index of the last remembered deletion below prefix, or zero.
func (g *graveyard) index(prefix string) uint64 {
	var last uint64
	for key, v := range g.tombstones {
		if strings.HasPrefix(key, prefix) && !g.expired(v) {
			last = max(last, v.index)
		}
	}
	return last
}

func (g *graveyard) expired(v tombstone) bool { return g.clk.Now().Sub(v.at) > tombstoneTTL }
