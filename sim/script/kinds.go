package script

import (
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/internal/stage"
	"github.com/lockstep-sim/lockstep/sim/ownlock"
)

// Kind is a lock implementation that the parameter kind chooses.
type Kind struct {
	Summary string
	// Stores lists where the lock can live. It is empty for a lock without a store.
	Stores []string
}

// Kinds holds the lock implementations by name.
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

// kindOf looks a name up in [Kinds], and also knows the kind of an importer's lock.
func kindOf(name string) Kind {
	if name == ownlock.Kind {
		return Kind{Summary: stage.Own.Summary, Stores: ownlock.Stores()}
	}
	return Kinds[name]
}

func kindNames() []string { return append(slices.Sorted(maps.Keys(Kinds)), ownlock.Kind) }

// isForeignCommand reports whether an importer's lock could send a command of that name.
// A SHOW is recorded as a SELECT.
func isForeignCommand(name string) bool { return name == strings.ToUpper(name) && name != "SHOW" }

// ownCommand reports whether an importer's lock in the scenario could send the command.
// Only a run can tell whether it does.
func (s *Scenario) ownCommand(name string) bool {
	return isForeignCommand(name) &&
		slices.ContainsFunc(s.Variants, func(v Variant) bool { return s.ParamsOf(&v)["kind"] == ownlock.Kind })
}
