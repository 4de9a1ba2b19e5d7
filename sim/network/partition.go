package network

import (
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/sim/kernel"
)

// Partition cuts two groups of actors off from each other for a time.
type Partition struct {
	A, B        []string
	From, Until time.Duration
	// OneWay cuts only what goes from A to B.
	OneWay bool
}

// cuts reports whether the partition stops a message that is sent at a time.
func (p *Partition) cuts(from, to string, at kernel.Time) bool {
	if at < kernel.Time(p.From) || at >= kernel.Time(p.Until) {
		return false
	}
	forward := slices.Contains(p.A, from) && slices.Contains(p.B, to)
	backward := slices.Contains(p.B, from) && slices.Contains(p.A, to)
	return forward || backward && !p.OneWay
}

// healed returns the first instant, at or after at, when messages pass from one
// actor to another.
func (f *Faults) healed(from, to string, at kernel.Time) kernel.Time {
	for i := range f.Partitions {
		if p := &f.Partitions[i]; p.cuts(from, to, at) {
			return f.healed(from, to, kernel.Time(p.Until))
		}
	}
	return at
}

// cut reports whether a message from one actor to another sent at now is lost.
func (f *Faults) cut(from, to string, now kernel.Time) bool { return f.healed(from, to, now) > now }

// Cut reports whether a message from one actor to another would be lost now.
// Messages of links obey it by themselves; it is for servers that talk to one
// another.
func (n *Network) Cut(from, to string) bool { return n.faults.cut(from, to, n.k.Now()) }
