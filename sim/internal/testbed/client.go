package testbed

import (
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Client is a process that performs the steps of a role.
type Client struct {
	Role
	Proc    *kernel.Process
	Ended   bool          // it has performed its last step
	Results []*StepResult // of the steps begun so far

	x         *Testbed
	clk       clock.Clock
	locker    lock.Locker
	step      *Step // the latest that it has begun
	resources map[string]register
	reads     map[string]int64  // the last value read from each resource
	known     map[string]string // the last value read from or written to each resource

	grants  []*grant // open attempts, oldest first
	history []*grant // all successful attempts, oldest first
	stopped bool     // an attempt with or-stop has failed

	sql             sqlState
	variables       map[string]variable
	bypassedAttempt bool // a false "if" has left out one of its attempts
	returned        bool // it has performed a stop, or a statement or the read of a variable has failed
}

func (x *Testbed) newClient(r Role) (*Client, error) {
	c := &Client{
		Role: r, Proc: x.k.NewProcess(r.Name), x: x,
		resources: map[string]register{}, reads: map[string]int64{}, known: map[string]string{},
		variables: map[string]variable{},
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
	Outcome trace.Outcome
	Lease   lock.Lease // the grant, if the step asked for the lock and got it
	Skip    trace.Fact // why the step was skipped, if it was
	// First and Last are the events that begin and end the step. Last is 0 until it ends.
	First, Last int
	Ended       kernel.Time // the time of Last
}

// run performs the steps one after the other.
func (c *Client) run() {
	_ = c.clk.Sleep(background, c.Start) // the context is never cancelled
	for i := range c.Steps {
		s, last := &c.Steps[i], i == len(c.Steps)-1
		delayed := c.wait(s)
		why, skipped := c.whySkipped(s)
		if c.x.AtStep != nil {
			c.x.AtStep(c.Name, i, delayed, !skipped)
		}
		deferred := skipped && c.cleansUpSQL(s)
		switch {
		case deferred && s.Verb.Verb == verbs.Commit:
			c.rollBack(s, last)
		case skipped && !deferred:
			c.skip(s, why, last)
		case s.Verb.Has(verbs.Ends):
			c.quit(s, c.Steps[i+1:])
			c.Ended = true
			return
		default:
			c.perform(c.withValue(s), last)
		}
	}
	c.Ended = true
}

// wait sleeps until the step is due. A stop leaves out all later delays, and a false condition the one that follows it.
// It then returns false.
func (c *Client) wait(s *Step) bool {
	if c.returned || s.If != nil && s.If.BeforeDelay && !c.holdsTrue(s) {
		return false
	}
	d := s.After
	if s.At != nil {
		d = c.Start + *s.At - time.Duration(c.x.k.Now())
	}
	_ = c.clk.Sleep(background, d) // the context is never cancelled
	return true
}

// addResult adds the result of a step that has begun and ended with the latest event.
func (c *Client) addResult(s *Step, outcome trace.Outcome, why trace.Fact) {
	n := c.x.rec.Len()
	r := &StepResult{Verb: s.Verb.Name, Outcome: outcome, Skip: why, First: n, Last: n, Ended: c.x.k.Now()}
	c.Results = append(c.Results, r)
}

// begin returns the event that begins a step.
func (c *Client) begin(s *Step) trace.Event {
	call := c.call(s.action(), s.Text)
	if s.If != nil {
		call.Tested = c.show(s.If.Variable)
	}
	return call
}

// quit performs a step that ends the client. Further steps can only follow if it has an "if".
func (c *Client) quit(s *Step, rest []Step) {
	call := c.begin(s)
	call.Doing, call.State = new(string), s.Verb.end
	c.x.rec.Add(call)
	c.addResult(s, trace.OutcomeOK, trace.Fact{})
	for i := range rest {
		c.addResult(&rest[i], trace.OutcomeSkipped, trace.NewFact("skipped-ended", rest[i].Verb.Name))
	}
	c.x.net.EndProcess(c.Proc, s.Verb.end)
}

// perform runs one step and records its beginning and its end. The end of the
// script is recorded with the end of its last step.
func (c *Client) perform(s *Step, last bool) {
	call := c.begin(s)
	r := &StepResult{Verb: s.Verb.Name, Outcome: trace.OutcomeWaiting}
	c.Results = append(c.Results, r)
	if s.Verb.Has(verbs.Waits) {
		c.x.rec.Ask(c.Name, c.key(s))
	}
	if g := c.handedOver(s); g != nil {
		call.ActsFor = g.lease.Owner()
	}
	c.x.rec.Add(call)
	r.First = c.x.rec.Len()
	c.step = s
	err := c.act(s)
	if s.attempts() {
		if !c.refused() {
			r.Lease = c.lease()
		}
		c.stopped = err != nil && s.flag("or-stop")
		if err != nil && s.flag("or-continue") {
			c.grants[len(c.grants)-1].ignored = true
		}
	}
	end := c.end(call.Action, c.report(s, err), err)
	if word := sqlOutcome(s, err); word != "" {
		end.Outcome, end.Fact = word, trace.NewFact(string(word), s.Verb.Name)
	}
	end.State = ending(last)
	if kept := c.keep(s, err); len(kept) > 0 {
		end.Kept, end.AlsoKept = &kept[0], append(end.AlsoKept, kept[1:]...)
	}
	c.x.rec.Add(end)
	r.Outcome, r.Last, r.Ended = end.Outcome, c.x.rec.Len(), c.x.k.Now()
}

func ending(last bool) trace.ActorState {
	if last {
		return trace.StateDone
	}
	return ""
}

// end returns the event that ends an action, with the error as the code returned it.
func (c *Client) end(a *trace.Action, result trace.Fact, err error) trace.Event {
	e := trace.Event{
		Actor:   c.Name,
		Kind:    trace.KindReturn,
		Action:  a,
		Fact:    result,
		Outcome: outcome(err),
		Doing:   new(string),
	}
	if err != nil {
		e.Reply = err.Error()
	}
	if verbs.Has(a.Verb, verbs.SQL) { // a real server quotes the file's values
		e.Reply = sqltext.Printable(e.Reply)
	}
	return e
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
