package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Watch is a client that waits to be told when a key changes. The members of a crowd that watch the
// same lane share one, and those that watch each other have none.
type Watch struct {
	Lane  int `json:"lane"`
	On    int `json:"on"`              // the lane of the client whose session owns the key, or else of the store
	Step  int `json:"step"`            // at which it is set
	End   int `json:"end"`             // the step at which it fires or its client stops waiting, or the number of steps
	Woken int `json:"woken,omitempty"` // the step at which it first wakes its client; 0 means never
}

// WatchesAt returns the watches that are open after a step.
func (r *Run) WatchesAt(step int) []Watch {
	return slices.DeleteFunc(slices.Clone(r.Watches), func(w Watch) bool { return step < w.Step || step >= w.End })
}

func (b *builder) addWatches() {
	owners := map[string]string{}   // by key: the client whose session it belongs to
	open := map[trace.WatchID]int{} // indexes into b.Watches
	latest := map[string]int{}      // the same, by client
	watchers := map[int]int{}       // by index: how many share it
	end := func(id trace.WatchID, step int) {
		if i, ok := open[id]; ok {
			delete(open, id)
			if watchers[i]--; watchers[i] == 0 {
				b.Watches[i].End = step
			}
		}
	}
	for event := 1; event <= b.timeline.Len(); event++ {
		e, step := b.timeline.Trace.Event(event), b.StepOf(event)
		for _, c := range e.Changes {
			owners[c.Key] = c.Session
		}
		for _, c := range e.Watches {
			id := trace.WatchID{Store: c.Store, Actor: c.Actor, Key: c.Key}
			end(id, step)
			w := Watch{Lane: b.laneOf(c.Actor), On: b.laneOf(owners[c.Key]), Step: step, End: len(b.Steps)}
			if w.On == None {
				w.On = b.laneOf(c.Store)
			}
			if !c.Gone && w.Lane != None && w.On != None && w.Lane != w.On {
				i := b.addWatch(w)
				open[id], latest[c.Actor] = i, i
				watchers[i]++
			}
		}
		if i, ok := latest[e.Actor]; ok && e.Wake && b.Watches[i].Woken == 0 {
			b.Watches[i].Woken = step
		}
		if e.State == trace.StateCrashed || e.State == trace.StateExited || e.Asks != nil && *e.Asks == "" {
			for id := range open {
				if id.Actor == e.Actor {
					end(id, step)
				}
			}
		}
	}
}

// addWatch returns the index of an open watch between the same lanes, or else appends w.
func (b *builder) addWatch(w Watch) int {
	i := slices.IndexFunc(b.Watches, func(o Watch) bool { return o.Lane == w.Lane && o.On == w.On && o.End == w.End })
	if i < 0 {
		i, b.Watches = len(b.Watches), append(b.Watches, w)
	}
	return i
}
