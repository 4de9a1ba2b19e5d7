package schedule

import (
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/network"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/schedule/puzzle"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqlstore"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// doing is where a client is in its script.
type doing struct {
	*script.Step      // as written; nil between two steps
	index        int  // of that step
	requests     int  // that the step has sent before, besides those of a watchdog
	refused      bool // the store has refused it the lock
	timedOut     bool // its statement has waited for that refusal
	working      bool // it is at its work, which can be inside a "do"
	worked       bool // that work has ended
}

// rollback stands for the statement that a client sends in place of its COMMIT after it has returned early.
var rollback = script.Step{Verb: asWord(verbs.Rollback.Name), Args: []script.Value{{Text: verbs.Rollback.Name}}}

func (d doing) is(verb *verbs.Verb) bool { return d.Step != nil && verbs.Is(d.Verb.Text, verb) }

// record is a run, with what its director has noted.
type record struct {
	trace    *trace.Trace
	doing    []doing               // for each event of A or B; zero for the others
	requests map[*trace.Op]request // those of the scripts, as opposed to those of watchdogs
	sql      string                // the state of the scenario's own database at the end
	seen     sqlstore.Seen
}

// request is a request of a client's script, with what the client was doing before it.
type request struct {
	doing
	message *network.Request
}

// events yields the events of the run. With those of A and B, it yields what that client is doing.
func (r *record) events(yield func(*trace.Event, doing) bool) {
	for i, d := range r.doing {
		if !yield(r.trace.Event(i+1), d) {
			return
		}
	}
}

// director follows the run of a position's last move. The scenario spells all known gates, so the director opens
// none. It only adds the next gate of each client, holds the client there, and ends the move.
type director struct {
	board    *Board
	position *position // a copy for this run, to which it adds the gates, the end and the timers
	stage    runner.Stage
	record   record
	ending   ending
	clients  [2]follower
	unworded error // why a request has no words; it ends the run
}

// follower is the director's knowledge of a client.
type follower struct {
	doing
	sent    map[string]int // by command
	refusal *trace.Event   // the reply to its step's last request, if that was one
	askedAt int64          // the time of its latest request for a lock
	passed  bool           // the gate that the move has opened has let its request through
}

func (d *director) clock() time.Duration { return time.Duration(d.stage.Kernel.Now()) }

// Begin implements [runner.Director].
func (d *director) Begin(s runner.Stage) {
	d.stage, d.record = s, record{requests: map[*trace.Op]request{}}
	d.ending.deadlines = map[trace.Deadline]int64{}
	for i := range d.clients {
		d.clients[i].sent = map[string]int{}
	}
	s.Kernel.AfterStep(d.catchUp)
	d.endAt(d.position.now)
}

// AtStep implements [runner.Director]. A client waits before its first step, before one with a delay, and before
// a call of its lock that would start a timeout. Work is a gate itself.
func (d *director) AtStep(client string, index int, delayed, runs bool) {
	i := clientIndex(client)
	if i < 0 {
		return
	}
	d.catchUp()
	st := &d.position.steps[i][index]
	d.clients[i].doing, d.clients[i].refusal = doing{Step: st, index: index}, nil
	d.stage.Kernel.Mark(index + 1)
	if !delayed || isWork(st) || d.hasGate(i, beforeStep, index) {
		return
	}
	g := gate{kind: beforeStep, step: index, slow: index == 0 || st.At != nil || st.After != nil}
	locksMutex := d.board.mutex && takesLock(*st)
	if !g.slow && !(runs && (locksMutex || d.board.words.waitsBefore(st))) {
		return
	}
	g.next = d.board.words.ahead(st)
	if locksMutex {
		g.next = step(textLock, noReply)
	}
	d.hold(i, g)
}

// AtRequest implements [runner.Director].
func (d *director) AtRequest(client string, r *network.Request) {
	i := clientIndex(client)
	if i < 0 {
		return
	}
	d.catchUp()
	c := &d.clients[i]
	c.sent[r.Command]++
	isRenewal := r.Op.Purpose == trace.PurposeRenew && !c.is(verbs.Renew) // a session's can begin within a step
	if c.Step == nil || c.working || isRenewal || d.stage.Kernel.Marked() != c.index+1 {
		return
	}
	before, refusal := c.doing, c.refusal
	d.record.requests[&r.Op], c.refusal = request{before, r}, nil
	c.requests++
	if d.clock() < d.ending.since || d.position.standing(i) != nil || d.position.hasQuit(i, d.clock()) {
		return
	}
	said, err := d.board.words.request(r, before)
	if err != nil {
		d.unworded = err
		d.stage.Kernel.Fail(err)
	}
	if err != nil || said.role != roleStep || d.passes(i, said.row) {
		return
	}
	retry := refusal != nil && refusal.Sent().Name == r.Command
	d.hold(i, gate{
		kind: beforeRequest, step: c.index, next: said.row, command: r.Command, nth: c.sent[r.Command], retry: retry,
	})
}

// passes reports whether a request is the first of a step whose gate the move has opened. That gate stands for it.
func (d *director) passes(client int, first row) bool {
	c, gates := &d.clients[client], d.position.gates[client]
	if len(gates) == 0 || c.passed {
		return false
	}
	last := &gates[len(gates)-1]
	if last.kind != beforeStep || last.step != c.index || last.to != d.ending.since {
		return false
	}
	c.passed, last.next = true, first
	return true
}

func (d *director) hasGate(client int, kind gateKind, step int) bool {
	return slices.ContainsFunc(d.position.gates[client], func(g gate) bool { return g.kind == kind && g.step == step })
}

// arrive adds a client's next gate.
func (d *director) arrive(client int, g gate) {
	g.from = d.clock()
	d.position.gates[client] = append(d.position.gates[client], g)
	d.change()
}

// hold adds a gate, and keeps the running task there for the rest of the run.
func (d *director) hold(client int, g gate) {
	d.arrive(client, g)
	d.stage.Kernel.YieldUntil(kernel.Time(never))
}

// catchUp reads the events that are new.
func (d *director) catchUp() {
	for len(d.record.doing) < d.stage.Recorder.Len() {
		e := d.stage.Recorder.Event(len(d.record.doing) + 1)
		var now doing
		if i := clientIndex(e.Actor); i >= 0 {
			now = d.follow(i, e)
		}
		d.record.doing = append(d.record.doing, now)
		d.watch(e)
	}
}

// follow keeps track of where a client is in its script, and returns where it is during one of its events.
func (d *director) follow(client int, e *trace.Event) doing {
	c := &d.clients[client]
	if e.Kind == trace.KindCall && verbs.Is(e.Act().Verb, verbs.Work) {
		c.working = true
		if !d.hasGate(client, inWork, c.index) {
			work := step(d.board.words.work(c.Step), noReply)
			d.arrive(client, gate{kind: inWork, step: c.index, slow: true, next: work})
		}
	}
	during := c.doing
	switch {
	case e.Kind == trace.KindSend && e.Request().Purpose == trace.PurposeTake:
		c.askedAt = e.At
	case e.Kind == trace.KindReceive && isRefusal(e):
		c.refused, c.refusal = true, e
		c.timedOut = c.Step != nil && c.IsSQL() && time.Duration(e.At-c.askedAt) >= d.board.grain()
	case e.Kind != trace.KindReturn:
	case e.Fact.ID() == "skipped-commit":
		c.Step = &rollback
	default:
		if g := d.position.standing(client); g != nil && g.kind != beforeStep && time.Duration(e.At) >= d.ending.since {
			g.abandoned = true
		}
		if c.is(verbs.Do) && c.working {
			c.working, c.worked, c.refused = false, true, false
		} else {
			c.doing = doing{}
		}
	}
	return during
}

func isRefusal(e *trace.Event) bool {
	return e.Request().Purpose == trace.PurposeTake && e.Effect == trace.EffectRefused
}

// isUnsettled reports whether a waiter has yet to find a free lock, or a database a deadlock. Nobody finds any other.
func (d *director) isUnsettled() bool {
	w, inDatabase := d.stage.Recorder.World(), 0
	for i, client := range puzzle.Clients {
		actor, _ := w.Actor(client)
		if d.position.standing(i) != nil || !actor.Unfinished() {
			continue
		}
		if actor.Asks != "" && w.Truth[actor.Asks].Owner == "" && d.clock() >= d.ending.lockDelay {
			return true
		}
		if actor.Asks == "" || d.board.isHeldByConnection() {
			inDatabase++
		}
	}
	return inDatabase == len(puzzle.Clients)
}
