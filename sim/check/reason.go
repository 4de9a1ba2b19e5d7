package check

import "github.com/lockstep-sim/lockstep/sim/trace"

// Explainer is an invariant that also gives its reasons as facts, so that they can be
// shown in any language. Every invariant of [All] is one.
type Explainer interface {
	Invariant
	// Explain returns the fact behind the reason that the invariant has just returned.
	Explain() trace.Fact
}

// Violation returns the record of a reason that i has just returned.
func Violation(i Invariant, reason string) trace.Violation {
	v := trace.Violation{Invariant: i.Name(), Reason: reason}
	if e, ok := i.(Explainer); ok {
		v.Fact = e.Explain()
	}
	return v
}

func (b *base) Explain() trace.Fact { return b.fact }

// because remembers a fact and returns it as a reason.
func (b *base) because(f trace.Fact) string {
	b.fact = f
	return f.String()
}
