// Package simserver holds the behaviour that the servers of several simulated stores share.
package simserver

import (
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/sim/network"
	"github.com/lockstep-sim/lockstep/sim/record"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// ErrOver refuses the requests of unwinding tasks.
var ErrOver = errors.New("the run is over")

// OnlyFromLog returns an error unless state is "log". It suits a server that logs every write
// before it answers.
func OnlyFromLog(server, state string) error {
	if state != "log" {
		return fmt.Errorf("%s starts from its log, not from %q", server, state)
	}
	return nil
}

// Begin records the initial contents of a server, if there are any. settle adds them to an event,
// and describe words them.
func Begin(rec *record.Recorder, server string, settle func(*trace.Event), describe func(...trace.KeyChange) trace.Fact) {
	e := trace.Event{Actor: server, Kind: trace.KindNote}
	settle(&e)
	if len(e.Changes) > 0 {
		e.Fact = describe(e.Changes...)
		rec.Add(e)
	}
}

// Execution returns the event in which the server of link executes r.
func Execution(link *network.Link, r *network.Request) trace.Event {
	return trace.Event{
		Actor: link.Server(), Kind: trace.KindExec, Text: r.Text, Peer: link.Client().Name(), Msg: r.ID, Op: &r.Op,
	}
}

// Clock is the clock of an embedded server. It calls AfterTimer whenever one of the server's
// timers has fired, so that the store can record the effects.
type Clock struct {
	clock.Clock
	AfterTimer func()
}

// AfterFunc implements clock.Clock.
func (c Clock) AfterFunc(d time.Duration, f func()) clock.Timer {
	return c.Clock.AfterFunc(d, func() {
		f()
		c.AfterTimer()
	})
}
