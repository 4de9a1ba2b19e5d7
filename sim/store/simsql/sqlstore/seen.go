package sqlstore

import "github.com/lockstep-sim/lockstep/sim/store/simsql"

// Seen names statements of a scenario's own SQL that could have gone differently than the trace shows. Each field
// has the last such statement of a run, or one without a text.
type Seen struct {
	LoneWrite   simsql.Statement // a write outside a transaction, whose commit the database can hold back
	Inseparable simsql.Statement // one whose commit it cannot
	LimitedWait simsql.Statement // a statement that has waited with a timeout
}

// Seen returns what the node has noted so far.
func (n *Node) Seen() Seen { return n.seen }

func (s *Seen) noteAnswer(st simsql.Statement, a simsql.Answer) {
	switch a.Autocommit {
	case simsql.Committed, simsql.Held:
		s.LoneWrite = st
	case simsql.Inseparable:
		s.Inseparable = st
	}
}

func (s *Seen) noteWait(st simsql.Statement, session simsql.Session) {
	if session.(simsql.Observed).State().Limited {
		s.LimitedWait = st
	}
}
