package zkstore

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
	"github.com/lockstep-sim/lockstep/sim/network"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// connection is the server's end of a client's connection.
type connection struct {
	client *Client
	node   *Node
	link   *network.Link

	unanswered int       // requests; pings do not count
	since      time.Time // on the client's clock, when the oldest was sent or the latest answer came
}

var _ state.Link = (*connection)(nil)

// Event implements state.Link. It is sent when the machine is done.
func (a *connection) Event(e state.Event) {
	s := a.node.store
	s.pushes = append(s.pushes, push{to: a, event: e})
}

// HangUp implements state.Link.
func (a *connection) HangUp() {
	s := a.node.store
	s.pushes = append(s.pushes, push{to: a, hangUp: true})
}

func eventFact(t state.EventType, key string) trace.Fact {
	switch t {
	case state.NodeCreated:
		return trace.NewFact("node-created", key)
	case state.NodeDeleted:
		return trace.NewFact("node-deleted", key)
	case state.NodeChildrenChanged:
		return trace.NewFact("children-changed", key)
	}
	return trace.NewFact("node-changed", key)
}

func (a *connection) push(e state.Event) {
	a.link.Notify("EVENT", eventFact(e.Type, a.node.store.key(e.Path)), func() { a.client.fire(e) })
}

// answer is what a request returns to the client.
type answer struct {
	state.Response
	alone bool // see Config.ReportAlone
}

// alone reports whether req has just made the only child of a node.
func (a *connection) alone(req state.Request, resp state.Response) (alone bool) {
	s := a.node.store
	if s.cfg.ReportAlone && req.Flags&state.Ephemeral != 0 && resp.Code == state.OK {
		parent := state.Request{Op: state.OpExists, Path: path.Dir(req.Path)}
		s.machine.Do(a.client.session.ID, a, parent, func(r state.Response) {
			alone = r.Stat.NumChildren == 1 && r.Stat.Pzxid == resp.Zxid
		})
	}
	return alone
}

// execute runs a request that has arrived at the server.
func (a *connection) execute(r *network.Request, req state.Request, done func(answer)) {
	s := a.node.store
	if !a.node.serving() {
		a.link.Refuse(r)
		return
	}
	var resp state.Response
	s.machine.Do(a.client.session.ID, a, req, func(got state.Response) { resp = got })
	if s.cfg.NewestFirst {
		const digits = 10
		slices.SortStableFunc(resp.Children, func(a, b string) int {
			return strings.Compare(b[max(0, len(b)-digits):], a[max(0, len(a)-digits):])
		})
	}
	e := trace.Event{
		Actor: a.node.Name(), Kind: trace.KindExec, Text: r.Text, Reply: s.describe(resp),
		Peer: a.client.proc.Name(), Msg: r.ID,
	}
	s.changes(&e)
	a.watched(&e, req, resp)
	s.rec.Add(e)
	result := answer{resp, a.alone(req, resp)}
	a.link.Answer(r, e.Reply, func() { done(result) })
	s.flush()
}

// close ends the session that the client has closed.
func (a *connection) close(session int64) {
	s := a.node.store
	s.machine.Do(session, a, state.Request{Op: state.OpCloseSession}, func(state.Response) {})
	delete(s.owners, session)
	client := a.client.proc.Name()
	e := trace.Event{
		Actor: a.node.Name(), Kind: trace.KindNote, Fact: trace.NewFact("session-closed", client),
		Sessions: []trace.SessionChange{{Store: a.node.Name(), Name: client, Actor: client, Gone: true}},
	}
	s.changes(&e)
	s.rec.Add(e)
	s.flush()
	a.link.Close()
}

// fired adds to e the watches that have just fired.
func (s *Store) fired(e *trace.Event) {
	for _, p := range s.pushes {
		if !p.hangUp {
			e.Watches = append(e.Watches, trace.WatchChange{Store: p.to.node.Name(), Actor: p.to.client.proc.Name(), Key: s.key(p.event.Path), Gone: true})
		}
	}
}

// watched adds to e the watches that a request has fired or set.
func (a *connection) watched(e *trace.Event, req state.Request, resp state.Response) {
	s := a.node.store
	s.fired(e)
	if req.Watch && resp.Code == state.OK {
		e.Watches = append(e.Watches, trace.WatchChange{Store: a.node.Name(), Actor: a.client.proc.Name(), Key: s.key(req.Path)})
	}
}

// describe returns an answer in a few words.
func (s *Store) describe(r state.Response) string {
	switch {
	case r.Code != state.OK:
		return strings.TrimPrefix(r.Code.Error(), "zookeeper: ")
	case r.Path != "" && r.Op != state.OpSync:
		return s.key(r.Path)
	case len(r.Children) > 0:
		names := make([]string, 0, 3)
		for i, c := range r.Children {
			if i == 3 {
				names = append(names, fmt.Sprintf("… %d in all", len(r.Children)))
				break
			}
			names = append(names, s.key(s.cfg.Base+"/"+c))
		}
		return strings.Join(names, ", ")
	}
	return "ok"
}
