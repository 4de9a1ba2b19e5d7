package page

import (
	"maps"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/model/route"
)

func TestAddFormerLegs(t *testing.T) {
	g := &route.Graph{Start: "start", Legs: map[string]route.ID{"move": "dial", "script": "sheet"}}
	addFormerLegs(g, misDelete)
	want := map[string]route.ID{
		"meet": "start", "release": "start", "move": "dial", "mend": "dial", "race": "dial", "script": "sheet", "rematch": "sheet",
	}
	if !maps.Equal(g.Legs, want) {
		t.Errorf("got %v, want %v", g.Legs, want)
	}
}
