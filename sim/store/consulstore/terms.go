package consulstore

import (
	"cmp"
	"net/http"
	"strconv"

	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// kvTerms returns the terms of a request about one key.
func (n *Node) kvTerms(r *http.Request) trace.Terms {
	params := r.URL.Query()
	session := cmp.Or(params.Get("acquire"), params.Get("release"))
	t := trace.Terms{Deletes: r.Method == http.MethodDelete, Session: n.clients[session]}
	if index, err := strconv.ParseInt(params.Get("index"), 10, 64); err == nil {
		t.If, t.Number = trace.IfIndex, index
	}
	return t
}

// txnTerms returns the terms of a transaction, given its first and last operations.
func (n *Node) txnTerms(first, last api.KVTxnOp) trace.Terms {
	deletes := last.Verb == api.KVDelete || last.Verb == api.KVDeleteCAS
	t := trace.Terms{Deletes: deletes, Session: n.clients[last.Session]}
	switch {
	case first.Verb == api.KVCheckNotExists && last.Verb == api.KVLock:
		t.If = trace.IfAbsent
	case first.Verb == api.KVCheckIndex && last.Verb == api.KVLock:
		t.If, t.Number = trace.IfVersion, int64(first.Index)
	case first.Verb == api.KVCheckIndex, first.Verb == api.KVCheckSession:
		t.If = trace.IfMine
	}
	return t
}

// result returns the index in the response to a blocking query, or nil for any other request.
func result(op *trace.Op, resp *http.Response) *trace.Result {
	if op.Terms.If != trace.IfIndex {
		return nil
	}
	index, _ := strconv.ParseInt(resp.Header.Get(indexHeader), 10, 64) // an error has none
	return &trace.Result{Version: index}
}
