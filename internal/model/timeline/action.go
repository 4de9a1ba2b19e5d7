package timeline

import "github.com/lockstep-sim/lockstep/sim/trace"

// Action returns the action that a client is in after a step, or the zero Action.
func (t *Timeline) Action(step, actor int) trace.Action {
	if call := t.calls[actor].At(step); call > 0 {
		return t.Trace.Event(call).Act()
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
