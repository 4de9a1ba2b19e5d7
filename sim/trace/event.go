// Package trace is simulator machinery: the immutable record of one run, with its events in order
// and the state of the world after every step. Events describe what happened as a [Fact], an
// [Action] or a [Command], and facts render themselves in English and Chinese.
package trace

import "strings"

// Kind says what sort of thing happened in one step.
type Kind string

// The kinds of events.
const (
	// KindCall: a client starts an action of its script; Text is the action.
	KindCall Kind = "call"
	// KindReturn: the action has ended; Text is its outcome.
	KindReturn Kind = "return"
	// KindSend: a request leaves Actor for Peer.
	KindSend Kind = "send"
	// KindExec: a store or resource (Actor) executes a request that came from
	// Peer, and sends its answer; both belong to the message id.
	KindExec Kind = "exec"
	// KindReceive: the answer, or a pushed message, reaches Actor from Peer.
	KindReceive Kind = "recv"
	// KindPush: a store sends Peer something unasked, such as a notification.
	KindPush Kind = "push"
	// KindLost: a message that belongs to Actor does not arrive at Peer.
	KindLost Kind = "lost"
	// KindResend: a partition has healed, and TCP sends a lost message from Actor
	// to Peer again.
	KindResend Kind = "resend"
	// KindExpire: a store removes a key because its time ran out.
	KindExpire Kind = "expire"
	// KindFault: something is done to Actor: a crash, a pause, a clock jump.
	KindFault Kind = "fault"
	// KindResume: Actor runs again after a pause.
	KindResume Kind = "resume"
	// KindBelief: what Actor believes changed without any message.
	KindBelief Kind = "belief"
	// KindNote: something worth seeing that is none of the others, such as an
	// invariant found broken at the end of the run.
	KindNote Kind = "note"
	// KindMoment: nothing happens, but a mark names the instant.
	KindMoment Kind = "moment"
)

// Role is the part that an actor plays.
type Role string

// The roles of actors.
const (
	RoleClient   Role = "client"
	RoleStore    Role = "store"
	RoleResource Role = "resource"
	// RoleMonitor watches the stores and keeps nothing itself, as a sentinel does.
	RoleMonitor Role = "monitor"
)

// Actor is one lane of the timeline.
type Actor struct {
	Name string `json:"name"`
	Role Role   `json:"role"`
}

// Unreachable reports whether c, a change of e, removes a key only because its store has
// gone down.
func (e *Event) Unreachable(c KeyChange) bool {
	return c.Deleted && e.State == StateCrashed && e.Actor == c.Store
}

// Event is one step of a run. Steps are numbered from 1; step 0 is the world
// before anything has happened.
type Event struct {
	Step  int    `json:"step"`
	At    int64  `json:"at_ns"` // virtual time, nanoseconds from the start of the run
	Actor string `json:"actor,omitempty"`
	Kind  Kind   `json:"kind"`
	Text  string `json:"text"` // one line, terse: "SET lock:order:1 A#1 NX PX 300"
	// Fact is the source of Text, unless Text is an action or a request. Its id is the
	// kind of fault, for example.
	Fact Fact `json:"fact,omitzero"`
	// Action is set on calls and returns; [Event.Act] also works without it.
	Action *Action `json:"action,omitempty"`
	// Command is set when a message is sent, executed or received; [Event.Sent] also
	// works without it.
	Command *Command `json:"command,omitempty"`
	// Short holds the store's abbreviations of a request's Text, longest first (KindSend
	// and KindExec). It is nil where cutting the text at its end will do.
	Short []string `json:"short,omitempty"`
	// Gist is a request's Text without the arguments that the store deems of no interest, or
	// empty if there are none (KindSend, KindExec and KindReceive).
	Gist string `json:"gist,omitempty"`
	// Aside means that the step only concerns the waking of waiters, not the lock itself: a
	// subscription (KindExec), or the end of their queue (KindExpire).
	Aside bool `json:"aside,omitempty"`
	// Reset means that the connection breaks as the message is lost, so its client gets an error at once (KindLost).
	Reset bool `json:"reset,omitempty"`
	// Reply is the answer (KindExec and KindReceive), "OK", "(nil)", "1", or the
	// error that an action returned (KindReturn).
	Reply string `json:"reply,omitempty"`
	// ShortReply sums up a long answer in one word, such as "deadlock".
	ShortReply Fact `json:"short_reply,omitzero"`
	// Outcome is the result of an action (KindReturn); it is empty if the action was skipped.
	Outcome Outcome `json:"outcome,omitempty"`
	// ActsFor is the owner id of another client's grant that this action releases
	// (KindCall).
	ActsFor string `json:"acts_for,omitempty"`
	// Tested is the variable whose "if" has let the action begin (KindCall).
	Tested *Variable `json:"tested,omitempty"`
	// Kept is the variable that keeps the action's result, or the first column of its row (KindReturn).
	Kept *Variable `json:"kept,omitempty"`
	// AlsoKept are the variables that keep further columns. [Event.AllKept] returns them together with Kept.
	AlsoKept []Variable `json:"also_kept,omitempty"`

	Peer string `json:"peer,omitempty"` // the other end of a message
	// Msg is the exchange it belongs to: request, execution, answer; 0 if none.
	Msg int `json:"msg,omitempty"`

	Source Source `json:"source,omitzero"` // what was executing

	State ActorState `json:"state,omitempty"` // the new state of Actor, or empty if unchanged
	// Doing is the action that Actor is in the middle of, if that changed; the
	// empty string means none.
	Doing *string `json:"doing,omitempty"`
	// Asks is the lock that Actor is trying to acquire, if that changed; the empty
	// string means that the attempt has ended.
	Asks       *string     `json:"asks,omitempty"`
	Write      *Write      `json:"write,omitempty"`      // a write that reached a resource
	Changes    []KeyChange `json:"changes,omitempty"`    // store keys that changed
	Beliefs    []Belief    `json:"beliefs,omitempty"`    // clients whose belief changed
	Truths     []Truth     `json:"truths,omitempty"`     // locks whose real owner changed
	Holdings   []Holding   `json:"holdings,omitempty"`   // single servers' views of locks that changed
	Violations []Violation `json:"violations,omitempty"` // invariants broken by this step

	// Trusted lists the servers that decide ownership, if they changed. Of several, a majority
	// must agree.
	Trusted []string `json:"trusted,omitempty"`

	// Wake means that this message wakes a waiting client: a notification, or the answer to a
	// blocked query.
	Wake     bool            `json:"wake,omitempty"`
	Watches  []WatchChange   `json:"watches,omitempty"`  // watches that began or ended
	Sessions []SessionChange `json:"sessions,omitempty"` // sessions of a store that changed

	// Missed lists the request that a crash has prevented, or the copies of Changes that never
	// reach a replica.
	Missed []Missed `json:"missed,omitempty"`

	// Copy is set on the notes of a write that waits for a majority.
	Copy *Copy `json:"copy,omitempty"`

	// Op describes the request on every event of its exchange; [Event.Request] also works
	// without it. A notification has none.
	Op *Op `json:"op,omitempty"`
	// Effect is what the store did with the request (KindExec and KindReceive), if that is known.
	Effect Effect `json:"effect,omitempty"`
	// Value is the result of a read of data, if that is one value (KindExec and KindReceive).
	Value string `json:"value,omitempty"`
	// Hold is set if a client begins to wait inside a store or a pool.
	Hold      *Hold      `json:"hold,omitempty"`
	Deadlines []Deadline `json:"deadlines,omitempty"` // deadlines that were set, moved or lifted
	Ends      []End      `json:"ends,omitempty"`      // sessions that ended, and then keys and leases

	// Result holds details of the reply (KindExec and KindReceive); [Event.Answer] also works without it.
	Result   *Result   `json:"result,omitempty"`
	Readings []Reading `json:"readings,omitempty"` // readings that changed
	// Snapshot means that a scenario's own statement has fixed what the queries of its transaction see (KindExec).
	// Only the built-in database reports that.
	Snapshot bool `json:"snapshot,omitempty"`
	// Outdates lists the earlier queries of other clients whose answers this commit changes (KindExec).
	// Only the built-in database reports them, and records do not keep them.
	Outdates []Outdated `json:"-"`
	// Disk is set when Redis takes a snapshot, or goes down and leaves a log.
	Disk *Disk `json:"disk,omitempty"`
}

// Outdated names a scenario's own query by its exchange. Now is the reply that the committed data give by now.
type Outdated struct {
	Msg int
	Now string
}

// Missed is a message from an event's actor that has no events, because it never arrives.
type Missed struct {
	Peer string `json:"peer"`
	// Command is the request that was about to be sent; it is nil for a copy.
	Command *Command `json:"command,omitempty"`
	// Due is the virtual time at which a copy would have arrived; it is 0 for a request.
	Due int64 `json:"due_ns,omitempty"`
	// Op describes Command.
	Op *Op `json:"op,omitempty"`
}

// ActorState is whether an actor runs.
type ActorState string

// The states of actors.
const (
	StateRunning ActorState = "running"
	StatePaused  ActorState = "paused"
	StateCrashed ActorState = "crashed"
	StateExited  ActorState = "exited" // its script ended and its process with it
	StateDone    ActorState = "done"   // its script ended; its process lives on
)

// KeyChange is the new content of one key of a store, or its removal.
type KeyChange struct {
	Store   string `json:"store"`
	Key     string `json:"key"`
	Value   string `json:"value,omitempty"`
	Fact    Fact   `json:"fact,omitzero"` // the source of Value, if that contains words
	Deleted bool   `json:"deleted,omitempty"`
	// Lock names the lock that an importer's code keeps under this key; otherwise it is empty.
	Lock string `json:"lock,omitempty"`
	// Expires is the virtual time at which the key ends; 0 means never.
	Expires int64 `json:"expires_ns,omitempty"`
	// TTL is the full time to live that was set last; 0 means none. The bar of
	// a lease drains from TTL to nothing at Expires.
	TTL int64 `json:"ttl_ns,omitempty"`
	// Session names the client whose session or lease the key is tied to, if any.
	Session string `json:"session,omitempty"`
	// Seen is the largest fencing token that a resource has accepted for the key;
	// 0 if it has accepted none or does not check tokens.
	Seen uint64 `json:"seen_token,omitempty"`
	// Owner names the client that has put a key with a lease into etcd.
	Owner string `json:"owner,omitempty"`
	// Table is the table of a row; it is empty for other keys.
	Table string `json:"table,omitempty"`
	// Columns names the values of a row of a scenario's own SQL, if they are known. Records do not keep it.
	Columns string `json:"-"`
	// Keyless means that the row's table has no primary key, so Key repeats its values. Records do not keep it.
	Keyless bool `json:"-"`
	// Signer names the client whose signature Value is, on a resource that its holders sign.
	Signer string `json:"signer,omitempty"`
	// Record means that the key is a lock whose lease is written in its value. The store keeps
	// the key when the lease is over.
	Record bool `json:"record,omitempty"`

	// Use is [ObjectData], [ObjectVersion], [ObjectToken], [ObjectRule], [ObjectEntry] or [ObjectQueue]. It is empty
	// for a lock, for a resource's own value, and if nobody knows.
	Use Object `json:"use,omitempty"`
	// Must is the operator with which an [ObjectRule] compares Value with Number, such as "<=".
	Must string `json:"must,omitempty"`
	// Queue is the path or prefix under which an entry stands.
	Queue string `json:"queue,omitempty"`
	// Number is an entry's sequence number or creating revision, the version of a Record, or the limit of a rule.
	Number int64 `json:"number,omitempty"`
	// Mode is that of an entry of a read-write lock.
	Mode Mode `json:"mode,omitempty"`
	// Waiters is the [List] of the clients in a key that is a whole queue, in order.
	Waiters Fact `json:"waiters,omitzero"`
	// Holds is the number of holds, if a hash or a table counts them for a lock's one owner.
	// Holder is that owner's id.
	Holds  int    `json:"holds,omitempty"`
	Holder string `json:"holder,omitempty"`
	// Stamp is the end of the lease as a lock's row or Record spells it, in nanoseconds from the start
	// of the run on its writer's clock; 0 means none.
	Stamp int64 `json:"stamp_ns,omitempty"`
}

// WatchChange is the start or end of a client's watch on a key.
type WatchChange struct {
	Store string `json:"store"`
	Actor string `json:"actor"` // the client that watches
	Key   string `json:"key"`
	Gone  bool   `json:"gone,omitempty"`
	// Owner names the client whose key it is when the watch begins, if it is anybody's.
	Owner string `json:"owner,omitempty"`
}

// AndMore ends a truncated list of names.
const AndMore = "…"

// SessionChange is the new state of one session of a store, or its end: a
// connection to a database with its transaction, or a session of ZooKeeper or
// Consul.
type SessionChange struct {
	Store string `json:"store"`
	Name  string `json:"name"` // such as A, or A/2 for the second one of a client
	Actor string `json:"actor"`
	// State is a term such as idle, in transaction, waiting or aborted; see [Term].
	State string `json:"state,omitempty"`
	// Sees describes the relevant rows of its snapshot in one line.
	Sees string `json:"sees,omitempty"`
	// Holds are the locks that it holds in the store, in the order of granting.
	Holds []string `json:"holds,omitempty"`
	// Waits is the lock that it waits for, and For names the blocking sessions. A shortened
	// list ends with [AndMore].
	Waits string   `json:"waits,omitempty"`
	For   []string `json:"for,omitempty"`
	Gone  bool     `json:"gone,omitempty"`
	// HoldFacts and WaitFact are the sources of Holds and Waits, if those contain words.
	HoldFacts []Fact `json:"hold_facts,omitempty"`
	WaitFact  Fact   `json:"wait_fact,omitzero"`
	// WaitsOn is the kind of thing that Waits names: [ObjectRow], [ObjectLock] or [ObjectPool].
	WaitsOn Object `json:"waits_on,omitempty"`
}

// Belief is a client's answer to "do you hold this lock?".
type Belief struct {
	Actor string `json:"actor"`
	Lock  string `json:"lock"`
	Holds bool   `json:"holds"`
	Owner string `json:"owner,omitempty"` // the identity of the grant
	// Shared means that others may hold it too: a reader, or one permit of several.
	Shared bool `json:"shared,omitempty"`
	// Token is the fencing token of the grant; 0 means none.
	Token uint64 `json:"token,omitempty"`
	// Until is the client's own deadline in virtual time; 0 means none.
	Until int64 `json:"until_ns,omitempty"`
}

// Write is an attempt to change a protected resource.
type Write struct {
	Name  string `json:"name"`
	Value string `json:"value"`
	// From is the value that the writer had read and computed the new one from,
	// where that is known.
	From string `json:"from,omitempty"`
	// Grant is the identity of the lease under which the writer acts, and Token
	// its fencing token; both are empty where it has none.
	Grant    string `json:"grant,omitempty"`
	Token    uint64 `json:"token,omitempty"`
	Accepted bool   `json:"accepted"`
	// Adds means that the write inserts a row and replaces none.
	Adds bool `json:"adds,omitempty"`
}

// Truth names a lock's owner in the store: an actor, or nobody if the lock is free.
type Truth struct {
	Lock  string `json:"lock"`
	Owner string `json:"owner"`
	Grant string `json:"grant,omitempty"` // the identity of the grant
}

// Holding is the state of a lock on one server; without owners and count it is free there.
// [World.Tally] combines all servers.
type Holding struct {
	Store string `json:"store"`
	Lock  string `json:"lock"`
	// Owners are the clients that have the lock there: several if they share it.
	Owners []string `json:"owners,omitempty"`
	Grant  string   `json:"grant,omitempty"` // the identity of the grant, if it is a single one
	// Count is the number of holds, if the server keeps only a counter.
	Count int `json:"count,omitempty"`
}

// Violation is an invariant found broken at the step that carries it.
type Violation struct {
	Invariant string `json:"invariant"`
	Reason    string `json:"reason"`
	Fact      Fact   `json:"fact,omitzero"` // the source of Reason, if the invariant gave one
}

// Mark is a named instant that narration refers to.
type Mark struct {
	Name string `json:"name"`
	At   int64  `json:"at_ns"`
	// Actor and Says select a step at At by its actor and a part of its text. Empty values
	// match any step.
	Actor string `json:"actor,omitempty"`
	Says  string `json:"says,omitempty"`
	// Step is the last such step, unless it already names one. In a record without one it is the last one at At,
	// the first one after At, or the last one of the run if there is none later.
	Step int `json:"step"`
}

// Meets reports whether an event matches the mark. Says may also be the name by which faults
// find the event's command.
func (m Mark) Meets(e *Event) bool {
	if e.At != m.At || m.Actor != "" && e.Actor != m.Actor {
		return false
	}
	return strings.Contains(e.Text, m.Says) || e.Command != nil && e.Command.Name == m.Says
}
