package engine

// Turn decides whose turn it is in a queue.
type Turn interface {
	// Kinds returns the kinds of node that belong to the queue.
	Kinds() []Kind
	// Next returns what q[own] has to wait for. passed contains the nodes with the pass mark.
	Next(q []Entry, own int, passed map[string]bool) Step
}

// Step is what a node has to wait for. The zero value means that it holds the lock.
type Step struct {
	WaitFor   string // the name of the node to watch
	MayPass   bool   // that node may get the pass mark instead of being deleted
	AnyChange bool   // watch the whole queue instead
}

// Granted reports whether there is nothing to wait for.
func (s Step) Granted() bool { return s.WaitFor == "" && !s.AnyChange }

// Mutex serves one node at a time. Each watches its predecessor, so a release wakes one waiter.
type Mutex struct{}

// Kinds implements [Turn].
func (Mutex) Kinds() []Kind { return []Kind{Exclusive} }

// Next implements [Turn].
func (Mutex) Next(q []Entry, own int, _ map[string]bool) Step {
	if own == 0 {
		return Step{}
	}
	return Step{WaitFor: q[own-1].Name}
}

// Writer waits for all earlier nodes, like a Mutex whose queue also contains readers.
type Writer struct{ Mutex }

// Kinds implements [Turn].
func (Writer) Kinds() []Kind { return []Kind{Write, Read} }

// Reader waits for the last writer before it, unless that writer has become a
// reader. It passes other readers.
type Reader struct{}

// Kinds implements [Turn].
func (Reader) Kinds() []Kind { return []Kind{Write, Read} }

// Next implements [Turn].
func (Reader) Next(q []Entry, own int, passed map[string]bool) Step {
	for i := own - 1; i >= 0; i-- {
		if q[i].Kind == Write && !passed[q[i].Name] {
			return Step{WaitFor: q[i].Name, MayPass: true}
		}
	}
	return Step{}
}

// Permits serves that many nodes at a time, in order. The first waiter watches the whole
// queue. The others watch their predecessor, which sets the pass mark when it is served.
// So a free permit wakes one waiter.
type Permits int

// Kinds implements [Turn].
func (Permits) Kinds() []Kind { return []Kind{Permit} }

// Next implements [Turn].
func (n Permits) Next(q []Entry, own int, _ map[string]bool) Step {
	switch {
	case own < int(n):
		return Step{}
	case own == int(n):
		return Step{AnyChange: true}
	}
	return Step{WaitFor: q[own-1].Name, MayPass: true}
}
