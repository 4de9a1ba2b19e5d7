package etcdstore

import (
	"cmp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// terms describes a transaction for the trace: its condition, and what its main operation o writes.
func (n *Node) terms(txn etcdlock.Txn, o etcdlock.Op, object trace.Object) trace.Terms {
	t := trace.Terms{Deletes: o.Kind == etcdlock.OpDelete, Session: n.granted[o.Lease]}
	t.OwnClock = n.isRecord(o.Key) && stampOf(o.Value) != 0
	if object == trace.ObjectData {
		t.Value = o.Value
	}
	switch {
	case o.MaxCreateRevision > 0:
		t.If, t.Number = trace.IfOlder, o.MaxCreateRevision
	case len(txn.If) == 0:
	case txn.If[0].ModRevision != 0:
		t.If, t.Number = trace.IfVersion, txn.If[0].ModRevision
	case txn.If[0].CreateRevision != 0:
		t.If = trace.IfMine
	default:
		t.If = trace.IfAbsent
	}
	return t
}

// result returns the entries or the record that a transaction has read, or nil.
func (n *Node) result(op *trace.Op, res etcdlock.Result) *trace.Result {
	if len(res.Read) == 0 || op.Object == trace.ObjectData {
		return nil
	}
	keys := res.Read[len(res.Read)-1]
	switch {
	case len(keys) == 0:
		return nil
	case n.isRecord(keys[0].Key):
		return &trace.Result{Version: keys[0].ModRevision}
	}
	r := &trace.Result{Count: len(keys)}
	for _, k := range keys[:min(len(keys), trace.MaxOwners)] {
		if owner := n.keys[k.Key].Owner; owner != "" {
			r.Owners = append(r.Owners, owner)
		} else if k.Key == op.Target && n.cfg.Owner != nil { // this transaction has put it
			r.Owners = append(r.Owners, cmp.Or(n.cfg.Owner(k.Value), op.Terms.Session))
		}
	}
	return r
}

// classify records in c whether the key is a lock record, data or a queue entry.
func (n *Node) classify(c *trace.KeyChange, kv etcdlock.KV) {
	switch last := strings.LastIndex(kv.Key, "/"); {
	case c.Record:
		c.Number, c.Stamp = kv.ModRevision, stampOf(kv.Value)
	case slices.Contains(n.cfg.Registers, kv.Key):
		c.Use = trace.ObjectData
	case c.Owner != "" && last >= 0 && !slices.Contains(n.cfg.Locks, kv.Key):
		c.Use, c.Queue, c.Number = trace.ObjectEntry, kv.Key[:last], kv.CreateRevision
	}
}
