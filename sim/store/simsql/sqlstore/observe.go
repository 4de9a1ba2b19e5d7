package sqlstore

import (
	"cmp"
	"database/sql/driver"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/internal/simserver"
	"github.com/lockstep-sim/lockstep/sim/store/ledger"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Begin records the initial contents, if there are any.
func (n *Node) Begin() { simserver.Begin(n.rec, n.Name(), n.settle, initialRows) }

func initialRows(rows ...trace.KeyChange) trace.Fact {
	equals := func(c trace.KeyChange) trace.Fact { return trace.NewFact("equals", c.Key, c.Fact.Or(c.Value)) }
	return trace.NewFact("initial-rows", trace.List(slicex.Map(rows, equals)))
}

// record adds the unrecorded changes to e and records it.
func (n *Node) record(e trace.Event) {
	n.settle(&e)
	n.rec.Add(e)
}

// settle adds the unrecorded changes to e and schedules the end of the next lease.
func (n *Node) settle(e *trace.Event) {
	n.undoRolledBack()
	now := ledger.Keys{}
	clear(n.ends)
	for _, view := range n.cfg.Views {
		rows, err := n.engine.View(view)
		if err != nil {
			n.net.Kernel().Fail(fmt.Errorf("%s: %w", view, err))
			return
		}
		table := shapeOf(view).op.Target
		for _, row := range rows {
			c := n.shown(row)
			c.Table = table
			n.classify(&c, view)
			now[c.Key] = c
		}
	}
	ownBefore := n.own
	if err := n.showOwn(now); err != nil {
		n.net.Kernel().Fail(err)
		return
	}
	n.showSessionLocks(now)
	changes := len(e.Changes)
	n.keys.Settle(e, n.Name(), now)
	for i := changes; i < len(e.Changes); i++ { // the deletion of a row changes data too
		if c, row := &e.Changes[i], ownBefore[e.Changes[i].Key]; c.Deleted && row.Use == trace.ObjectData {
			c.Use, c.Table = row.Use, row.Table
		}
	}
	n.ship(slices.ContainsFunc(e.Changes[changes:], n.isData))
	n.judge(e)
	n.observe(e)
	n.schedule()
}

// shown converts a row to a key of the store. It keeps the full TTL from when the expiry was
// written.
func (n *Node) shown(row []driver.Value) trace.KeyChange {
	c := trace.KeyChange{Store: n.Name(), Key: fmt.Sprint(row[0]), Value: fmt.Sprint(row[1])}
	c.Fact = valueFact(c.Value, row[3:])
	end, ok := row[2].(int64)
	if !ok || end >= simsql.Never {
		return c
	}
	n.ends[c.Key] = end
	at := time.UnixMilli(end)
	c.Expires, c.TTL = int64(n.proc.Virtual(at)), int64(at.Sub(n.proc.Now()))
	c.Expires = cmp.Or(c.Expires, 1) // a jump can move it to 0, which would mean never
	if old, known := n.keys[c.Key]; known && old.Expires == c.Expires && old.Value == c.Value {
		c.TTL = old.TTL
	}
	c.TTL = max(c.TTL, 0)
	return c
}

// valueFact returns the fact in the further columns of a view, or else the value's term.
func valueFact(value string, columns []driver.Value) trace.Fact {
	if len(columns) == 0 {
		return trace.Term(value)
	}
	var args []any
	for _, v := range columns[1:] {
		if v != nil {
			args = append(args, v)
		}
	}
	return trace.NewFact(fmt.Sprint(columns[0]), args...)
}

// over reports whether the time of a row has passed. The statements of the locks
// compare whole milliseconds, and the last one still belongs to the lease.
func (n *Node) over(key string) bool {
	end, ends := n.ends[key]
	return ends && n.proc.Now().UnixMilli() > end
}

// judge adds changes of lock ownership to e.
func (n *Node) judge(e *trace.Event) {
	for _, lock := range n.cfg.Locks {
		t := trace.Truth{Lock: lock}
		k, exists := n.keys[lock]
		if client := n.cfg.Owner(k.Value); exists && client != k.Value && !n.over(lock) {
			t.Grant, _, _ = strings.Cut(k.Value, " (")
			t.Owner = client
		}
		taker, _ := n.sessionLock(lock)
		if client := cmp.Or(taker, n.lockedBy(lock)); client != "" {
			t.Owner, t.Grant = client, "" // the lock counts, not the row's content
		}
		n.truths.SettleAlone(e, n.Name(), t)
	}
}

// schedule wakes the node when the next lease is over.
func (n *Node) schedule() {
	k := n.net.Kernel()
	k.Cancel(n.expiry)
	var next int64
	for key, end := range n.ends {
		if !n.over(key) && (next == 0 || end < next) {
			next = end
		}
	}
	if next != 0 {
		// A drifting clock may be a rounding error short of the end by then.
		n.expiry = k.At(max(n.proc.Virtual(time.UnixMilli(next+1)), k.Now()+1), n.expire)
	}
}

// expire runs when a lease is over.
func (n *Node) expire() {
	if n.down {
		return // the restart records it
	}
	n.recordExpiries()
	n.schedule()
}

// recordExpiries records the leases that are over, judged by their rows as last recorded.
func (n *Node) recordExpiries() {
	e := trace.Event{Actor: n.Name(), Kind: trace.KindExpire}
	var names []string
	for _, lock := range n.cfg.Locks {
		if n.truths[lock].Grant != "" && n.over(lock) {
			n.truths.SettleAlone(&e, n.Name(), trace.Truth{Lock: lock})
			names = append(names, lock)
		}
	}
	if len(names) > 0 {
		e.Fact = trace.NewFact("row-lease-over", trace.List(names))
		n.rec.Add(e)
	}
}
