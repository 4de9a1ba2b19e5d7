package jute

import (
	"encoding/binary"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
)

const (
	protocolVersion int32 = 0
	eventXid        int32 = -1
	eventZxid       int64 = -1
	syncConnected   int32 = 3 // the state of the session in an event
)

// AppendConnected appends the answer to the first frame.
func AppendConnected(b []byte, c state.ConnectResponse, readOnly bool) []byte {
	b = appendFixed(b, protocolVersion, int32(c.Timeout.Milliseconds()), c.Session)
	b = appendBytes(b, c.Password)
	if readOnly {
		b = append(b, 0) // this server is never read-only
	}
	return b
}

// AppendResponse appends the answer to request xid.
func AppendResponse(b []byte, xid int32, r state.Response) []byte {
	b = appendFixed(b, xid, r.Zxid, r.Code)
	if r.Code != state.OK {
		return b
	}
	if r.Op == state.OpMulti {
		return appendResults(b, r.Results)
	}
	return appendBody(b, r)
}

func appendBody(b []byte, r state.Response) []byte {
	switch r.Op {
	case state.OpCreate, state.OpSync:
		b = appendString(b, r.Path)
	case state.OpCreate2, state.OpCreateContainer:
		b = appendFixed(appendString(b, r.Path), r.Stat)
	case state.OpExists, state.OpSetData, state.OpSetACL:
		b = appendFixed(b, r.Stat)
	case state.OpGetData:
		b = appendFixed(appendBytes(b, r.Data), r.Stat)
	case state.OpGetACL:
		b = appendFixed(appendVector(b, r.ACL, appendACL), r.Stat)
	case state.OpGetChildren:
		b = appendVector(b, r.Children, appendString)
	case state.OpGetChildren2:
		b = appendFixed(appendVector(b, r.Children, appendString), r.Stat)
	case state.OpError, state.OpAddWatch:
		b = appendFixed(b, r.Code)
	}
	return b
}

// appendResults puts a header before each result and after the last: the operation, "done" and the code.
func appendResults(b []byte, results []state.Response) []byte {
	for _, r := range results {
		b = appendFixed(b, r.Op, false, r.Code)
		b = appendBody(b, r)
	}
	return appendFixed(b, state.OpError, true, state.Code(-1))
}

// AppendEvent appends a watch event.
func AppendEvent(b []byte, e state.Event) []byte {
	b = appendFixed(b, eventXid, eventZxid, state.OK, e.Type, syncConnected)
	return appendString(b, e.Path)
}

func appendACL(b []byte, a state.ACL) []byte {
	b = appendFixed(b, a.Perms)
	b = appendString(b, a.Scheme)
	return appendString(b, a.ID)
}

// appendFixed appends values of a fixed size: integers, booleans and a state.Stat, whose
// fields are in the order of the protocol.
func appendFixed(b []byte, values ...any) []byte {
	for _, v := range values {
		b, _ = binary.Append(b, binary.BigEndian, v) // fails only for other types
	}
	return b
}

// appendVector appends the length of list, and then each item.
func appendVector[T any](b []byte, list []T, appendItem func([]byte, T) []byte) []byte {
	b = appendFixed(b, int32(len(list)))
	for _, item := range list {
		b = appendItem(b, item)
	}
	return b
}

func appendString(b []byte, s string) []byte {
	return append(appendFixed(b, int32(len(s))), s...)
}

func appendBytes(b, data []byte) []byte {
	if data == nil {
		return appendFixed(b, int32(-1))
	}
	return append(appendFixed(b, int32(len(data))), data...)
}
