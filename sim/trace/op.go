package trace

// Op says what a request is for, and what became of it. All events of an exchange share one Op, so
// it includes what is known only later. An empty field means that nobody knows.
type Op struct {
	// Name is the command as pictures show it: SET, or release for the script release.lua.
	Name    string  `json:"name"`
	Purpose Purpose `json:"purpose,omitempty"`
	Detail  Detail  `json:"detail,omitempty"`
	Object  Object  `json:"object,omitempty"`
	// Target names the object: a key, a path, a session, a resource or a table.
	Target string `json:"target,omitempty"`
	// Lock is the lock that the request is about.
	Lock string `json:"lock,omitempty"`

	// TTL is the time to live that the request asks for, in nanoseconds. An SQL statement has none.
	TTL int64 `json:"ttl_ns,omitempty"`
	// Brief is Name with the TTL as the request spells it, if it sets nothing else: "EXPIRE 30".
	Brief string `json:"brief,omitempty"`
	// Amount is the number that a request with [DetailAdd] adds; it may be negative.
	Amount int64 `json:"amount,omitempty"`
	// Token is the fencing token that the request carries. [Write.Token] is the one that its
	// sender has, even if it does not send it.
	Token uint64 `json:"token,omitempty"`
	// Signed is the text of a request that leaves or demands a client's signature, with the
	// signature called "signer". It is empty for other requests.
	Signed string `json:"signed,omitempty"`

	// HeldFor is the thing for which the store has held the request back, if it has.
	HeldFor Object `json:"held_for,omitempty"`
	// Learned says whether the client has learned the request's [Effect].
	Learned Learned `json:"learned,omitempty"`

	// Terms holds the request's conditions and arguments.
	Terms Terms `json:"terms,omitzero"`
}

// Request returns the Op of the exchange that e belongs to, or the zero Op.
func (e *Event) Request() Op {
	if e.Op == nil {
		return Op{}
	}
	return *e.Op
}

// Purpose is the reason for which a client sends a request.
type Purpose string

// The purposes of requests.
const (
	PurposeTake    Purpose = "take"    // get the lock, a further hold of it, or an entry in its queue
	PurposeRenew   Purpose = "renew"   // extend a lease or a session
	PurposeRelease Purpose = "release" // give up the lock, one hold of it, or an entry in its queue
	PurposeWait    Purpose = "wait"    // be told of a change: a watch, a subscription, a blocking query
	PurposeRead    Purpose = "read"    // look at data, the lock or its queue
	PurposeWrite   Purpose = "write"   // change data
	// PurposeTransaction begins or ends a transaction or a part of it; see [Detail].
	PurposeTransaction Purpose = "transaction"
	// PurposeHousekeeping prepares or tidies up: it opens a session, ends a watch, loads a script.
	PurposeHousekeeping Purpose = "housekeeping"
)

// Detail distinguishes requests of one purpose.
type Detail string

// The details of requests.
const (
	DetailBegin     Detail = "begin"
	DetailCommit    Detail = "commit"
	DetailRollback  Detail = "rollback"
	DetailSavepoint Detail = "savepoint" // sets, releases or returns to one; the transaction goes on

	DetailSet    Detail = "set"    // a write of one given value to a resource that is a service
	DetailAdd    Detail = "add"    // a write that adds Op.Amount
	DetailInsert Detail = "insert" // a write of a new row

	DetailCount   Detail = "count"   // a read of the number of rows
	DetailCheck   Detail = "check"   // a read that asks whether a token is still good
	DetailLocking Detail = "locking" // a read that locks its rows; on a session, SQL that takes or frees one of its locks

	DetailOpen   Detail = "open"   // starts a session
	DetailClose  Detail = "close"  // ends a session or a watch
	DetailExpiry Detail = "expiry" // sets a key's time to live and nothing else
)

// Object is the kind of thing that a request, a wait or a deadline is about.
type Object string

// The objects.
const (
	ObjectLock        Object = "lock"    // the key, node or row that is the lock
	ObjectEntry       Object = "entry"   // one client's entry in a lock's queue; the first holds the lock
	ObjectQueue       Object = "queue"   // all entries
	ObjectSession     Object = "session" // also a lease of etcd, and a connection to a database
	ObjectData        Object = "data"    // a resource, or the application's keys and tables
	ObjectToken       Object = "token"   // the counter of fencing tokens
	ObjectChannel     Object = "channel" // carries notifications
	ObjectTransaction Object = "transaction"
	ObjectRow         Object = "row"        // a database's lock on a row or a gap
	ObjectPool        Object = "pool"       // the client's pool of connections
	ObjectReplicas    Object = "replicas"   // their acknowledgement of a write
	ObjectServer      Object = "server"     // its scripts, settings or clock
	ObjectLockDelay   Object = "lock-delay" // the time in which Consul grants a free lock to nobody
	ObjectVersion     Object = "version"    // counts the changes of a row
	ObjectRule        Object = "rule"       // the number that a scenario's own rule is about
)

// Effect is what a store did with a request.
type Effect string

// The effects of requests.
const (
	EffectDone Effect = "done" // it did what was asked
	// EffectRefused: a condition did not hold. The lock is another's, or the token is stale.
	EffectRefused Effect = "refused"
	// EffectQueued: the client has an entry in the lock's queue, and does not own the lock.
	EffectQueued  Effect = "queued"
	EffectNothing Effect = "nothing" // the key, row or session does not exist
	EffectFailed  Effect = "failed"  // an error, such as a deadlock
)

// Learned says whether a reply has reached the code that sent the request.
type Learned string

// What a client can learn.
const (
	LearnedReply Learned = "reply"
	// LearnedNothing: no reply arrives, although the store may have executed the request.
	LearnedNothing Learned = "nothing"
	// LearnedTooLate: the reply arrives after the client has stopped waiting for it.
	LearnedTooLate Learned = "too-late"
)

// Hold is the start of a wait inside a store or a pool.
type Hold struct {
	Client string `json:"client"`
	// Msg is the exchange whose request is held back. It is 0 for a pool, and in older records.
	Msg int    `json:"msg,omitempty"`
	For Object `json:"for"`
}
