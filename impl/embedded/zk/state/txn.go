package state

import (
	"slices"
	"time"
)

// txn applies the changes of one request atomically. They can be undone until the watches
// fire.
type txn struct {
	m    *Machine
	who  *session // nil for the removal of a container
	zxid int64
	now  time.Time

	undo   []func()
	events []Event
}

// write runs one request that may change something. Like the server it uses up
// a zxid even when the request is refused.
func (m *Machine) write(who *session, r Request) Response {
	t := &txn{m: m, who: who, zxid: m.nextZxid(), now: m.clk.Now()}
	resp := t.apply(r)
	resp.Op, resp.Zxid = r.Op, t.zxid
	if resp.Code != OK {
		t.rollback()
	}
	m.fire(t.events)
	return resp
}

// apply dispatches one operation. Nothing of it is visible to watchers yet.
func (t *txn) apply(r Request) Response {
	switch r.Op {
	case OpCreate, OpCreate2, OpCreateContainer:
		return t.create(r)
	case OpDelete:
		return t.delete(r)
	case OpSetData:
		return t.setData(r)
	case OpSetACL:
		return t.setACL(r)
	case OpCheck:
		return t.check(r)
	case OpMulti:
		return t.multi(r.Multi)
	}
	return Response{Code: Unimplemented}
}

// onUndo registers the inverse of the next change.
func (t *txn) onUndo(f func()) { t.undo = append(t.undo, f) }

func (t *txn) emit(typ EventType, path string) {
	t.events = append(t.events, Event{typ, path})
}

func (t *txn) rollback() {
	for _, undo := range slices.Backward(t.undo) {
		undo()
	}
	t.undo, t.events = nil, nil
}

// multi runs the requests in order as one transaction. If one fails, all are rolled back;
// the results are OK before it, its own code, and RuntimeInconsistency after it.
func (t *txn) multi(requests []Request) Response {
	results := make([]Response, 0, len(requests))
	for _, r := range requests {
		resp := t.applyPart(r)
		results = append(results, resp)
		if resp.Code != OK {
			t.rollback()
			return Response{Results: failedResults(results, len(requests))}
		}
	}
	return Response{Results: results}
}

// applyPart runs one request of a multi. Here the flags, not the operation,
// decide whether a node is a container, and a container is answered as Create2.
func (t *txn) applyPart(r Request) Response {
	answer := r.Op
	switch r.Op {
	case OpMulti, OpSetACL:
		return Response{Code: Unimplemented}
	case OpCreate, OpCreate2, OpCreateContainer:
		if r.Flags == Container {
			r.Op, answer = OpCreateContainer, OpCreate2
		} else if r.Op == OpCreateContainer {
			r.Op, answer = OpCreate, OpCreate
		}
	}
	resp := t.apply(r)
	resp.Op = answer
	return resp
}

func failedResults(done []Response, n int) []Response {
	out := slices.Repeat([]Response{{Op: OpError, Code: RuntimeInconsistency}}, n)
	for i, r := range done {
		out[i].Code = r.Code
	}
	return out
}
