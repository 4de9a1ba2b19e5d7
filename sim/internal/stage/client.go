package stage

import (
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/internal/base/verbs"
	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Client is a process that performs the steps of a role.
type Client struct {
	Role
	Proc    *kernel.Process
	Ended   bool          // it has performed its last step
	Results []*StepResult // of the steps begun so far

	x         *Stage
	clk       clock.Clock
	locker    lock.Locker
	resources map[string]register
	reads     map[string]int64  // the last value read from each resource
	known     map[string]string // the last value read from or written to each resource

	grants  []*grant // open attempts, oldest first
	history []*grant // all successful attempts, oldest first
	stopped bool     // an attempt with or-stop has failed
}

func (x *Stage) newClient(r Role) (*Client, error) {
	c := &Client{
		Role: r, Proc: x.k.NewProcess(r.Name), x: x,
		resources: map[string]register{}, reads: map[string]int64{}, known: map[string]string{},
	}
	c.clk = c.Proc.Clock()
	if err := c.connect(); err != nil {
		return nil, err
	}
	var err error
	c.locker, err = x.kind.build(c)
	return c, err
}

func (c *Client) newOwner() string { return c.x.owners.next(c.Name) }

// StepResult records how a step went.
type StepResult struct {
	Verb    string
	Outcome string
	Lease   lock.Lease // the grant, if the step asked for the lock and got it
	// First and Last are the events that begin and end the step. Last is 0 until it ends.
	First, Last int
}

// run performs the steps one after the other.
func (c *Client) run() {
	_ = c.clk.Sleep(background, c.Start) // the context is never cancelled
	for i := range c.Steps {
		c.wait(&c.Steps[i])
		c.perform(&c.Steps[i], i == len(c.Steps)-1)
	}
	c.Ended = true
}

// wait sleeps until the step is due.
func (c *Client) wait(s *Step) {
	d := s.After
	if s.At != nil {
		d = c.Start + *s.At - time.Duration(c.x.k.Now())
	}
	_ = c.clk.Sleep(background, d) // the context is never cancelled
}

// perform runs one step and records its beginning and its end. The end of the
// script is recorded with the end of its last step.
func (c *Client) perform(s *Step, last bool) {
	v := s.Verb
	if c.skips(s) {
		c.skip(s, last)
		return
	}
	call := c.call(s.action(), s.Text)
	r := &StepResult{Verb: s.Verb.Name, Outcome: "waiting"}
	c.Results = append(c.Results, r)
	if v.Has(verbs.Ends) {
		call.Doing, call.State = new(string), v.end
		c.x.rec.Add(call)
		r.Outcome, r.First, r.Last = "ok", c.x.rec.Len(), c.x.rec.Len()
		c.x.net.EndProcess(c.Proc, v.end)
		return
	}
	if v.Has(verbs.Waits) {
		c.x.rec.Ask(c.Name, c.key(s))
	}
	if g := c.handedOver(s); g != nil {
		call.ActsFor = g.lease.Owner()
	}
	c.x.rec.Add(call)
	r.First = c.x.rec.Len()
	err := c.act(s)
	if s.attempts() {
		r.Lease = c.lease()
		c.stopped = err != nil && s.flag("or-stop")
		if err != nil && s.flag("or-continue") {
			c.grants[len(c.grants)-1].ignored = true
		}
	}
	r.Outcome = outcome(err)
	c.finish(call.Action, c.report(s, err), err, ending(last))
	r.Last = c.x.rec.Len()
}

func (c *Client) skip(s *Step, last bool) {
	why := trace.NewFact("skipped", s.Verb.Name)
	switch {
	case c.stopped:
		why = trace.NewFact("skipped-stopped", s.Verb.Name)
	case c.holds(c.key(s)): // a second request failed while the first grant is open
		why = trace.NewFact("skipped-nested", s.Verb.Name)
	}
	c.x.rec.Add(trace.Event{Actor: c.Name, Kind: trace.KindReturn, Action: s.action(), Fact: why, State: ending(last)})
	n := c.x.rec.Len()
	c.Results = append(c.Results, &StepResult{Verb: s.Verb.Name, Outcome: "skipped", First: n, Last: n})
}

func ending(last bool) trace.ActorState {
	if last {
		return trace.StateDone
	}
	return ""
}

// finish records the end of an action, with the error as the code returned it.
func (c *Client) finish(a *trace.Action, result trace.Fact, err error, state trace.ActorState) {
	e := trace.Event{
		Actor:   c.Name,
		Kind:    trace.KindReturn,
		Action:  a,
		Fact:    result,
		Outcome: outcome(err),
		Doing:   new(string),
		State:   state,
	}
	if err != nil {
		e.Reply = err.Error()
	}
	c.x.rec.Add(e)
}

// call returns the event that begins an action.
func (c *Client) call(a *trace.Action, text string) trace.Event {
	return trace.Event{Actor: c.Name, Kind: trace.KindCall, Action: a, Text: text, Doing: &text}
}

// owners hands out owner ids and remembers their clients. The ids are readable, A#1
// for A's first attempt; a real client picks random ones.
type owners struct {
	clients map[string]string
	counts  map[string]int
}

// newOwners registers the clients' names too, which are the owner ids under re-entry.
func newOwners(roles []Role) *owners {
	o := &owners{clients: map[string]string{}, counts: map[string]int{}}
	for _, r := range roles {
		o.clients[r.Name] = r.Name
	}
	return o
}

func (o *owners) next(client string) string {
	o.counts[client]++
	id := fmt.Sprintf("%s#%d", client, o.counts[client])
	o.clients[id] = client
	return id
}

// client returns the client that has an owner id, or "" for other values, such as a counter's.
func (o *owners) client(grant string) string { return o.clients[grant] }
