package sqlstore

import "github.com/lockstep-sim/lockstep/sim/store/simsql"

// Seen says where a scenario's own SQL could have gone differently than the trace shows.
type Seen struct {
	// LoneWrite means that a statement has had a [simsql.Autocommit], which the database can hold back.
	LoneWrite bool
	// Inseparable is empty, or the last statement with [simsql.Answer.Inseparable], followed by that text.
	Inseparable string
	// LimitedWait is the line of the last statement that has waited with a timeout, or 0.
	LimitedWait int
}

// Seen returns what the node has noted so far.
func (n *Node) Seen() Seen { return n.seen }

func (s *Seen) noteAnswer(st simsql.Statement, a simsql.Answer) {
	s.LoneWrite = s.LoneWrite || a.Autocommit != 0
	if a.Inseparable != "" {
		s.Inseparable = simsql.OneLine(st.Text) + ", because " + a.Inseparable
	}
}

func (s *Seen) noteWait(st simsql.Statement, session simsql.Session) {
	if session.(simsql.Observed).State().Limited {
		s.LimitedWait = st.Line
	}
}
