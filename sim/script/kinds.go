package script

import (
	"maps"
	"slices"

	"github.com/lockstep-sim/lockstep/sim/internal/stage"
)

// Kind is a lock implementation that the parameter kind chooses.
type Kind struct {
	Summary string
	// Stores lists where the lock can live. It is empty for a lock without a store.
	Stores []string
}

// Kinds holds the lock implementations by name. A runner that can build more adds
// them here.
var Kinds = builtInKinds()

func builtInKinds() map[string]Kind {
	out := map[string]Kind{}
	for _, k := range stage.Kinds {
		out[k.Name] = Kind{Summary: k.Summary, Stores: k.On.Stores()}
	}
	return out
}

// defaultKind returns the reference lock of a store, or "" for an unknown store.
func defaultKind(store string) string {
	for _, k := range stage.Kinds {
		if slices.Contains(Kinds[k.Name].Stores, store) {
			return k.Name
		}
	}
	return ""
}

func kindNames() []string { return slices.Sorted(maps.Keys(Kinds)) }
