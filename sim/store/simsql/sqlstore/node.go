package sqlstore

import (
	"database/sql/driver"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/sim/internal/simserver"
	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/network"
	"github.com/lockstep-sim/lockstep/sim/record"
	"github.com/lockstep-sim/lockstep/sim/store/ledger"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Config sets up a node and its part of the record.
type Config struct {
	// Views are queries whose rows are shown as keys of the store: a name, a
	// value, and the milliseconds since 1970 at which it ends, or NULL. Further
	// columns give the value as a trace.Fact: its id, then its arguments; NULLs are skipped.
	Views []string
	// Rows lists the views for which sessions show their own snapshots.
	Rows []string
	// Versions lists the views whose values are the versions of other rows.
	Versions []string
	// Floors lists the views whose values are the token above which new lock rows start.
	Floors []string
	// Locks are the names of the locks. The row that is shown under the name of
	// a lock has the identity of its grant as its value; more may follow in
	// parentheses.
	Locks []string
	// LockTable is the table whose locked rows are the locks, for locks that are
	// held by a transaction.
	LockTable string
	// LeaseTables are the tables in which locks keep their owners and expiries. An UPDATE that
	// empties a column there is a release, and any other of a single column sets the expiry.
	LeaseTables []string
	// SessionKeys maps the names of session locks to their keys in a [SessionLocker].
	SessionKeys map[string]driver.Value
	// Owner maps the value of such a row to the client whose grant it is.
	Owner func(value string) (client string)
	// OwnSQL means that the engine runs a scenario's own SQL, which clients send through [Node.Connect].
	// All its rows are then shown, and so are the values of Rules.
	OwnSQL bool
	Rules  []Rule
	// Standby replaces the primary after [Killable.Kill].
	Standby Standby
}

// Node is one database server with its own clock.
type Node struct {
	proc   *kernel.Process
	net    *network.Network
	rec    *record.Recorder
	engine simsql.Engine
	cfg    Config

	conns   map[string]int // how many connections a client has made
	open    []*conn
	connOf  map[simsql.Session]*conn
	keys    ledger.Keys      // as last recorded
	ends    map[string]int64 // the database's time at which a row ends, in ms since 1970
	truths  ledger.Truths    // by lock
	expiry  *kernel.Event
	down    bool     // its process is dead
	shipped []commit // the standby's state, then the commits on their way to it

	clientOf map[simsql.Session]string // of closed connections too, whose locks a pooler may keep

	own        ledger.Keys // the rules and rows of a scenario's own SQL
	ownVersion int64       // of the data in own
	watched    []watchedQuery
	seen       Seen
}

// New puts a database behind the network. The engine's clock must be that of
// proc. The node must be closed, and the engine with it.
func New(proc *kernel.Process, net *network.Network, rec *record.Recorder, engine simsql.Engine, cfg Config) *Node {
	n := &Node{
		proc: proc, net: net, rec: rec, engine: engine, cfg: cfg, clientOf: map[simsql.Session]string{},
		conns: map[string]int{}, connOf: map[simsql.Session]*conn{}, keys: ledger.Keys{},
		ends: map[string]int64{}, truths: ledger.Truths{},
	}
	if s, ok := engine.(Spontaneous); ok {
		s.OnChange(n.sessionEnded)
	}
	return n
}

// Close closes the database.
func (n *Node) Close() { n.engine.Close() }

// Name returns the name of the node's process, which is its lane in the timeline.
func (n *Node) Name() string { return n.proc.Name() }

// SetOffset puts the node's clock ahead by d from the start.
func (n *Node) SetOffset(d time.Duration) { n.proc.SetOffset(d) }

// SetDrift makes the node's clock gain rate seconds in one.
func (n *Node) SetDrift(rate float64) { n.proc.SetDrift(rate) }

// Jump moves the node's clock. Rows stay the same, but their expiries fall on other
// instants.
func (n *Node) Jump(d time.Duration) {
	n.proc.Jump(d)
	n.record(trace.Event{Actor: n.Name(), Kind: trace.KindFault, Fact: trace.ClockJump(d)})
}

// execute lets the database execute a statement that has arrived, and sends the
// answer when there is one.
func (n *Node) execute(c *conn, r *network.Request, s simsql.Statement, w *writing, receive func(simsql.Answer)) {
	own := n.cfg.OwnSQL
	if own && c.pending != nil { // a fault has duplicated it, and a connection runs one statement at a time
		return
	}
	sent := s
	if !own {
		sent = withoutCatalogue(s)
	}
	c.pending = r
	hadSnapshot := hasSnapshot(c.session)
	var committing []int
	if command(s.Text) == "COMMIT" {
		committing, c.uncommitted = c.uncommitted, nil
	}
	c.session.Do(sent, func(a simsql.Answer) {
		c.pending = nil
		if a.Err != nil {
			n.undo(committing)
		}
		if _, refused := errors.AsType[*simsql.Refusal](a.Err); refused {
			n.net.Kernel().Fail(simsql.Locate(s, a.Err))
			return
		}
		n.recordExpiries() // a statement can precede the timer of the same instant, but does not end the lease
		e := simserver.Execution(c.link, r)
		e.ShortReply = shortReply(s, a.Err)
		n.settle(&e)
		if own {
			noteOwn(&e, r.Op, a)
			n.seen.noteAnswer(s, a)
			n.noteOutdated(&e)
			n.noteMissed(&e, c, r.Op, s, a)
			noteLocked(&e, c.session, r.Op, s, a)
			e.Snapshot = !hadSnapshot && hasSnapshot(c.session)
		} else {
			e.Reply = a.String()
			w.note(&e, c.session, s, a)
			c.noteEffect(&e, &r.Op, s, a)
		}
		c.noteDeadline()
		n.rec.Add(e)
		c.trackWrite(&e)
		c.link.Answer(r, e.Reply, func() { receive(a) })
		if k := n.net.Kernel(); c.orphaned {
			k.At(k.Now(), func() { n.hangUp(c) })
		}
	})
	if c.pending != nil {
		r.Op.HeldFor = trace.ObjectTransaction // unless the engine says more
		c.noteDeadline()
		n.recordWait(c)
		if own {
			n.seen.noteWait(s, c.session)
		}
	}
}

// note adds a statement's write to e if it concerns the resource.
func (w *writing) note(e *trace.Event, session simsql.Session, s simsql.Statement, a simsql.Answer) {
	if w == nil || !slices.Contains([]string{"INSERT", "UPDATE"}, command(s.Text)) || !mentions(s.Text, w.table) {
		return
	}
	write := *w.write
	if w.view != "" {
		write.Name, write.Value = rowOf(session.(simsql.Observed), w.view, s)
	}
	write.Accepted = a.Err == nil && (a.Affected != 0 || a.Unchanged && write.Value != "")
	write.Adds = !mentions(s.Text, "UPDATE")
	e.Write = &write
}

// rowOf returns the name of the row that a statement's text argument names, and its value as the session sees it.
func rowOf(session simsql.Observed, view string, s simsql.Statement) (name, value string) {
	for _, arg := range s.Args {
		if text, ok := arg.(string); ok {
			name = text
		}
	}
	rows, _ := session.View(view) // Node.settle has reported a view that fails
	for _, row := range rows {
		if row[0] == name {
			value = fmt.Sprint(row[1])
		}
	}
	return name, value
}

// hangUp ends the session of a connection that is gone.
func (n *Node) hangUp(c *conn) {
	c.orphaned = n.cfg.OwnSQL && c.pending != nil && !watchesClient(c.session)
	if c.orphaned {
		return // a server notices only when it sends the answer
	}
	n.undo(c.uncommitted)
	c.uncommitted = nil
	c.session.Close()
	c.onEnd()
	if c.pending != nil && n.cfg.Locks == nil {
		c.link.Lose(c.pending) // or the heartbeats of the locks' store would keep the run going
	}
	delete(n.connOf, c.session)
	n.open = slices.DeleteFunc(n.open, func(o *conn) bool { return o == c })
	if c.recorded.State == "" {
		return
	}
	e := trace.Event{Actor: n.Name(), Kind: trace.KindNote, Fact: trace.NewFact("rollback-disconnected")}
	e.Sessions = []trace.SessionChange{{Store: n.Name(), Name: c.name, Actor: c.recorded.Actor, Gone: true}}
	c.endSession(&e, trace.CauseDisconnected)
	n.record(e)
}
