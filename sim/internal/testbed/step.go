package testbed

import (
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Step is one action of a client.
type Step struct {
	Verb    *Verb
	Args    []string // NAME=VALUE counts as two; VALUE may be a $variable
	Options map[string]string
	Flags   []string
	Label   string
	SQL     simsql.Statement // of a step that is one; the arguments for its variables are nil
	If      *Condition       // nil for a step without one
	Into    []string         // the variables that keep the result; only a statement can have several
	// At delays the step until this long after the client's start. If At is nil, the
	// step begins After the end of the previous one.
	At    *time.Duration
	After time.Duration

	Text      string // as the timeline shows it
	Line, Col int    // of the verb in the scenario file
}

// attempts reports whether the step asks for a lock, also if it releases it again.
func (s *Step) attempts() bool { return s.Verb.Has(verbs.Asks | verbs.Wraps) }

func (s *Step) flag(name string) bool { return slices.Contains(s.Flags, name) }

// action returns the step in the form of a trace.
func (s *Step) action() *trace.Action {
	a := &trace.Action{Verb: s.Verb.Name, Args: s.Args, Flags: s.Flags, Label: s.Label}
	switch {
	case s.Verb.Assign:
		a.Args, a.Options = nil, map[string]string{s.Args[0]: s.Args[1]}
		maps.Copy(a.Options, s.Options)
	case len(s.Options) > 0:
		a.Options = s.Options
	}
	return a
}

// Impossible is a step that the lock or the store does not support, which is a mistake in the
// scenario.
type Impossible struct {
	Step *Step
	Why  string
}

// cannot is the error of a step that the lock or the store does not support.
type cannot string

func (c cannot) Error() string { return string(c) }

// act performs the step's verb, and adds the step to Impossible if it is not supported.
func (c *Client) act(s *Step) error {
	var err error
	switch v := s.Verb; {
	case v.Has(verbs.Service) && !v.On.has(c.x.dataModel.id):
		err = v.refusal + cannot("; "+c.x.storeHint(v.On))
	case !v.Has(verbs.Service) && !v.On.has(c.x.model.id):
		err = v.refusal
	case c.x.Sessionless() && (s.Options["ttl"] != "" || s.Options["lease"] != ""):
		err = cannot("all clients of this lock share one TTL: set it with param ttl")
	default:
		err = v.run(c, s)
	}
	if c.x.isLibrary() && errors.Is(err, errors.ErrUnsupported) {
		err = cannot(err.Error())
	}
	if why, ok := errors.AsType[cannot](err); ok {
		c.refuse(s, why)
		if c.x.isLibrary() { // a holder that cannot let go would keep its driver busy for a virtual day
			c.x.k.Stop()
		}
	}
	return err
}

// refuse adds a step to Impossible, once for a whole group.
func (c *Client) refuse(s *Step, why cannot) {
	same := func(m Impossible) bool { return m.Step.Line == s.Line && m.Step.Col == s.Col }
	if !slices.ContainsFunc(c.x.Impossible, same) {
		c.x.Impossible = append(c.x.Impossible, Impossible{s, string(why)})
	}
}

// withLock adapts a verb that needs a lock of type L. Any other lock refuses the step.
func withLock[L any](run func(*Client, *Step, L) error) func(*Client, *Step) error {
	return func(c *Client, s *Step) error {
		if l, ok := c.locker.(L); ok {
			return run(c, s, l)
		}
		return s.Verb.refusal
	}
}
