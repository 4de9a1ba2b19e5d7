package timeline

import "github.com/lockstep-sim/lockstep/sim/trace"

// Action returns the action that a client is in after a step, or the zero Action.
func (t *Timeline) Action(step int, client string) trace.Action {
	if actor, known := t.actors[client]; known && t.calls[actor].At(step) > 0 {
		return t.Trace.Event(t.calls[actor].At(step)).Act()
	}
	return trace.Action{}
}

func (b *builder) addCall(e *trace.Event) {
	switch actor, known := b.actors[e.Actor]; {
	case known && e.Kind == trace.KindCall:
		b.calls[actor].add(e.Step, e.Step)
	case known && e.Kind == trace.KindReturn:
		b.calls[actor].add(e.Step, 0)
	}
}
