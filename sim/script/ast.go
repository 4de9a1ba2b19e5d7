// Package script is simulator machinery: it parses, checks, formats and rewrites scenario files.
// Its tests generate the language's reference. Verbs, kinds of lock and parameters are defined in
// sim/internal/testbed; package runner runs scenarios.
package script

import (
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/base/verbs"
)

// Pos is a position in a scenario file; both count from 1, Col in bytes.
type Pos struct{ Line, Col int }

// Scenario is one parsed file.
type Scenario struct {
	// File is the name used in messages. ID is the path under scenarios/ without the extension or, for any
	// other file, its name as [Printable] returns it.
	File, ID string

	Title     string
	Stores    []Word // the backends that variants can run on
	Locks     []Word // keys of the locks that the scenario is about, the main one first
	Params    []Setting
	Resources []Resource
	Schema    []Schema
	Rules     []Rule
	Checks    []Word // invariants to judge by; empty means the default ones
	Until     *Value // virtual end of the run; nil: when everything has come to rest
	Variants  []Variant
	Clients   []Client
	Faults    []Fault
	Marks     []Mark
	Expects   []Expect
	Measures  []Measure
	Goldens   []Golden
	Tells     []Tell
	Asks      []Ask
	Puzzle    []PuzzleLine

	// least has an entry for each parameter that the file refers to: the shortest duration
	// that those references allow.
	least map[string]time.Duration

	// spellings maps each store on the store line to its name there, which may be an alias.
	spellings map[string]string

	// lines keeps every line in order, comments included, for Format.
	lines []line

	source []byte
	doubts Errors

	// refusals are the expected failures that [Scenario.KeepExpectedFailures] has taken out of Expects.
	refusals []Expect
}

// Source returns the text that the scenario was parsed from.
func (s *Scenario) Source() []byte { return s.source }

// Word is a name with its position.
type Word struct {
	Text string
	Pos  Pos
}

// Value is a literal or a reference to a parameter: $name. Text is as written;
// what it means depends on where it stands (see [ParseDuration]).
type Value struct {
	Text string
	Pos  Pos
}

// Lock returns the key of the scenario's main lock.
func (s *Scenario) Lock() string {
	if len(s.Locks) == 0 {
		return ""
	}
	return s.Locks[0].Text
}

// Variant returns the variant of that name, or nil.
func (s *Scenario) Variant(name string) *Variant {
	return slicex.FindPointer(s.Variants, func(v *Variant) bool { return v.Name.Text == name })
}

// FaultsOf returns the faults of a variant in the order of the file, without their conditions.
func (s *Scenario) FaultsOf(variant string) []Fault {
	return only(variant, s.Faults, func(f *Fault) *[]Word { return &f.When })
}

// StepMarks returns the marks that follow a step. Unlike an instant, they keep their meaning in a changed run.
func (s *Scenario) StepMarks() []Mark {
	return slicex.Filter(s.Marks, func(m Mark) bool { return m.After != nil })
}

// Golden returns the recorded trace of a variant, or nil.
func (s *Scenario) Golden(variant string) *Golden {
	return slicex.FindPointer(s.Goldens, func(g *Golden) bool { return g.Variant.Text == variant })
}

// Setting is NAME=VALUE.
type Setting struct {
	Name  Word
	Value Value
}

// Resource is an integer that clients read and write, written NAME=INITIAL. The invariant no-oversell
// checks its optional lower bound, min=N.
type Resource struct {
	Name    Word
	Initial Value
	Min     *Value
}

// Schema is an sql line: a statement that creates or fills a table before the run.
type Schema struct {
	Statement Word // as written, with its line breaks
	When      []Word
}

// Rule is an invariant of the scenario: the number that Query returns, compared with Limit by Op.
type Rule struct {
	Name  Word
	Op    string // =, !=, <, <=, >, >=
	Limit Value
	Query Word // as written, with its line breaks
}

// Variant runs the scenario with some settings changed.
type Variant struct {
	Name    Word
	Set     []Setting
	Verdict Verdict
	// Violates lists the invariants that this variant must break: none if it stays
	// right.
	Violates []Word
	// RemovedKind is the kind that the file names, if that is gone and its [Successor] runs instead.
	RemovedKind string
}

// Client is a client or a group of clients, with the steps that each performs in order.
type Client struct {
	Name Word
	// Count is the size of a group, whose members are NAME1, NAME2 and so on; nil for a single client.
	// Each member starts Every after the previous one, and its times count from then.
	Count, Every *Value

	When  []Word // variants it takes part in with these steps; empty means all
	Steps []Step
}

// Step is one action of a client.
type Step struct {
	// At delays the step until a virtual time, After by a duration; at most
	// one is set.
	At, After *Value
	If        *Condition // nil for a step without one
	Into      []Word     // the variables that keep the result: n = read stock; only a statement can have several
	Verb      Word
	Args      []Value   // positional arguments: work 400ms
	Opts      []Setting // named arguments: acquire ttl=5s
	Flags     []Word    // bare words after the arguments: work 5s until-lost
	Label     string    // the name of a piece of work, without its quotes: work 2s "charge the card"
}

// Condition is "if VARIABLE OP VALUE" or "if VARIABLE IS [NOT] NULL" before a step.
type Condition struct {
	Variable Word
	Op       string // =, !=, <, <=, >, >=, [verbs.IsNull] or [verbs.IsNotNull]
	Value    Value  // a number, a text in single quotes, a $parameter or a $variable; empty in a test for NULL
	// BeforeDelay means that "if" is written before the step's "at" or "after", which then applies only if
	// the condition is true.
	BeforeDelay bool
}

// TestsNull reports whether the condition is IS NULL or IS NOT NULL.
func (c Condition) TestsNull() bool { return verbs.TestsNull(c.Op) }

// Option returns the value of a named argument, and whether the step has it.
func (st Step) Option(name string) (Value, bool) {
	if i := slices.IndexFunc(st.Opts, sets(name)); i >= 0 {
		return st.Opts[i].Value, true
	}
	return Value{}, false
}

// Fault is a fault line. Its kind decides which fields are set; see [Faults].
type Fault struct {
	Pos    Pos
	Kind   Word // crash, pause, drop, partition, kill, …: the first word of its form
	Target Word // the client or node; empty for a partition
	// Sides are the two sides of a partition.
	Sides [2][]Word
	Place *Place
	// Key is the lock that the fault removes.
	Key Word
	// State is what a node starts from: empty, snapshot or log.
	State string
	// Dir is "request" or "reply" for faults of messages.
	Dir string
	// At, Until and From are virtual times, For, By and Every durations.
	At, From, Until, For, By, Every *Value
	When                            []Word
}

// Place is an instant named by what a client does: before or after its Nth
// Command (from 1).
type Place struct {
	Before  bool
	Command Word
	Nth     int
}

// Mark names an instant for the narration.
type Mark struct {
	Name Word
	// After is the step whose end the mark names. If it is nil, At is the instant, and a nil At is the end of the run.
	After *Subject
	At    *Value
	// On names the actor of the marked step, and Says a part of its text. Without them the
	// mark takes the last step of its instant.
	On, Says Word
	When     []Word
}

// Expect is an expectation: SUBJECT OP VALUE.
type Expect struct {
	Pos     Pos
	Text    string // as formatted, without "expect" and without the condition
	Subject Subject
	Op      string // =, !=, <, <=, >, >=
	Want    []Value
	When    []Word
}

// Measure is a column of the table that compares variants: SUBJECT, SUBJECT - SUBJECT or SUBJECT -
// INSTANT.
type Measure struct {
	Name    Word
	Subject Subject
	// Less or From is subtracted from the subject; at most one is set.
	Less *Subject
	From *Value
	When []Word
}

// Subject is the left side of an expectation.
type Subject struct {
	Pos Pos
	// Name is the kind of subject (see the table of subjects), such as
	// "step", "sends", "token", "owner", "believers", "ttl", "value",
	// "violation".
	Name  string
	Actor string // step, sends, token; wakeups, requests: empty for all clients
	Verb  string // step
	Nth   int    // step, token: which one, from 1
	Field string // step: "", "reply", "start", "at", "took"; sends, violation: "", "at"
	Arg   string // sends: the command; value: the resource; violation: the invariant
	// At is the instant for owner, believers, ttl, value and waiting, and the end
	// of the time from From on for wakeups and requests; nil means the end.
	From, At *Value
}

// Golden is the recorded trace of one variant.
type Golden struct {
	Variant Word
	Lines   []string
}
