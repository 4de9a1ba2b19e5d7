package inspect

import (
	"slices"

	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// StaleRead is a read whose answer is out of date when its client writes.
type StaleRead struct {
	Read *trace.Event
	// Resource is the name of what was read. It is empty for a scenario's own query.
	Resource string
	// Variable keeps the answer of a query, if that is one value.
	Variable string
	// Change is the later write or commit of another client that has changed the answer to Now.
	// It is nil if the query [Misses] an earlier write.
	Change *trace.Event
	Now    string
	// Columns names what is out of date in a row of several columns, if the run shows that; see [ChangedColumns].
	Columns []ColumnChange
}

// staleReadBefore returns the last read of a write's client that is out of date, and that it has not repeated.
func staleReadBefore(t *trace.Trace, write *trace.Event) *StaleRead {
	var repeated []string
	for step := write.Step - 1; step > 0; step-- {
		read := t.Event(step)
		if !Reads(read) || read.Peer != Client(write) || slices.Contains(repeated, read.Text) {
			continue
		}
		if Misses(read) {
			return &StaleRead{Read: read, Variable: variableOf(t, read), Columns: missedColumns(t, read)}
		}
		if s := changeOf(t, read, write); s.Change != nil && s.Now != read.Reply && s.Now != read.Value {
			s.Columns = ChangedColumns(t, read, s.Now)
			return s
		}
		repeated = append(repeated, read.Text)
	}
	return nil
}

// missedColumns returns the columns in which a query [Misses] a write. Only its commit shows an uncommitted one.
func missedColumns(t *trace.Trace, read *trace.Event) []ColumnChange {
	if latest := read.Answer().Latest; latest != "" {
		return ChangedColumns(t, read, latest)
	}
	if commit, answer := NextAnswer(t, read); commit != nil && commit.Peer == read.Answer().Uncommitted[0] {
		return ChangedColumns(t, read, answer)
	}
	return nil
}

func variableOf(t *trace.Trace, read *trace.Event) string {
	kept := StepEnd(t, read).Kept
	if kept == nil || kept.Value != read.Reply {
		return ""
	}
	return kept.Name
}

// changeOf finds the last change of a read's answer by another client before a write.
func changeOf(t *trace.Trace, read, write *trace.Event) *StaleRead {
	s := &StaleRead{Read: read, Variable: variableOf(t, read)}
	call := LastOf(t, read.Peer, read.Step, isCall)
	if call != nil && read.Value != "" && !verbs.Has(call.Act().Verb, verbs.SQL) && len(call.Act().Args) > 0 {
		s.Resource = call.Act().Args[0]
	}
	for e := range Between(t, read.Step+1, write.Step-1) {
		if w := e.Write; w != nil && w.Accepted && !w.Adds && w.Name == s.Resource && e.Peer != read.Peer {
			s.Change, s.Now = e, w.Value
		}
		for _, o := range e.Outdates {
			if o.Msg == read.Msg {
				s.Change, s.Now = e, o.Now
			}
		}
	}
	return s
}
