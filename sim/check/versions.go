package check

import (
	"slices"
	"strconv"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// versions follows the values that clients give to resources. It reads the accepted writes, which show a value
// before its commit, and also the stores' contents, so that it misses no change that is not marked as a write.
type versions struct {
	stores  map[string]string    // see [Setup.Stores]
	history map[string][]version // by resource, oldest first
}

// version is one value of a resource.
type version struct {
	name, value string
	before      string       // the previous version's value; empty for the first
	write       *trace.Write // nil if only the store's contents show the change
}

func newVersions(stores map[string]string) versions {
	return versions{stores: stores, history: map[string][]version{}}
}

// observe returns the versions that e adds. The initial values are none, and neither are those that
// a server restores after a failure.
func (v versions) observe(e *trace.Event) (added []version) {
	if w := e.Write; w != nil && w.Accepted {
		added = append(added, v.add(w.Name, w.Value, w))
	}
	if e.Kind != trace.KindExec || e.Request().Purpose == trace.PurposeRead {
		return added
	}
	for _, c := range e.Changes {
		store, isResource := v.stores[c.Key]
		if !isResource || store != c.Store || c.Value == v.latest(c.Key) {
			continue
		}
		if _, err := strconv.Atoi(c.Value); err == nil { // a lock can have the same name
			added = append(added, v.add(c.Key, c.Value, nil))
		}
	}
	return added
}

func (v versions) add(name, value string, w *trace.Write) version {
	next := version{name: name, value: value, before: v.latest(name), write: w}
	v.history[name] = append(v.history[name], next)
	return next
}

func (v versions) latest(name string) string {
	if list := v.history[name]; len(list) > 0 {
		return list[len(list)-1].value
	}
	return ""
}

// undo forgets a write that was rolled back.
func (v versions) undo(w *trace.Write) {
	v.history[w.Name] = slices.DeleteFunc(v.history[w.Name], func(old version) bool { return old.write == w })
}
