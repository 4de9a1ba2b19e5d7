package inspect

import (
	"strings"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// ColumnChange is a column in which two answers to a query differ.
type ColumnChange struct {
	Variable string // the client's variable that keeps the column
	Old, New string
}

// ChangedColumns compares the answer of a read with another answer to the same query. It returns the columns that
// differ and that the client keeps in variables. It returns nil unless each answer is one row of several columns,
// and if the client's own uncommitted write could explain the difference.
func ChangedColumns(t *trace.Trace, read *trace.Event, other string) (changes []ColumnChange) {
	before, after := trace.Columns(read.Reply), trace.Columns(other)
	if len(before) < 2 || other != read.Answer().Latest && maySeeOwnWrite(t, read) {
		return nil
	}
	for i, v := range StepEnd(t, read).AllKept() {
		if i < len(before) && i < len(after) && before[i] != after[i] {
			changes = append(changes, ColumnChange{v.Name, before[i], after[i]})
		}
	}
	return changes
}

// maySeeOwnWrite reports whether a read's open transaction has written to a table that the read names. Its answer can
// then differ from that of the committed data without any other client's change.
func maySeeOwnWrite(t *trace.Trace, read *trace.Event) bool {
	boundary := LastOf(t, read.Peer, read.Step, func(e *trace.Event) bool {
		op := e.Request()
		return RunsStep(e) && op.Purpose == trace.PurposeTransaction && op.Detail != trace.DetailSavepoint
	})
	if boundary == nil || boundary.Request().Detail != trace.DetailBegin {
		return false
	}
	write := LastOf(t, read.Peer, read.Step, func(e *trace.Event) bool {
		op := e.Request()
		sharesTable := strings.Contains(strings.ToLower(read.Text), strings.ToLower(op.Target))
		return RunsStep(e) && op.Purpose == trace.PurposeWrite && sharesTable
	})
	return write != nil && write.Step > boundary.Step
}

// NextAnswer returns the first commit of another client that changes the answer of a read, and the answer after it.
// The commit is nil if the run shows none.
func NextAnswer(t *trace.Trace, read *trace.Event) (commit *trace.Event, answer string) {
	for e := range Between(t, read.Step+1, t.Len()) {
		for _, o := range e.Outdates {
			if o.Msg == read.Msg {
				return e, o.Now
			}
		}
	}
	return nil, ""
}
