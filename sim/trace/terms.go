package trace

// Terms holds the conditions and arguments that tell apart requests of one purpose. An empty field
// means that the request has no such part, or that nobody knows.
type Terms struct {
	If Condition `json:"if,omitempty"`
	// Number is the operand of If. For a wait it is the revision or index at which the wait begins.
	Number int64 `json:"number,omitempty"`
	// Table is the table of data as the text of the statement shows it.
	Table string `json:"table,omitempty"`
	// Key names the row of a table or the entry of a log that the request selects.
	Key string `json:"key,omitempty"`
	// Value is the data that the request writes, and Delta the number that an SQL statement adds.
	Value string `json:"value,omitempty"`
	Delta int64  `json:"delta,omitempty"`
	// Deletes means that the request removes its key, node or row.
	Deletes bool `json:"deletes,omitempty"`
	Mode    Mode `json:"mode,omitempty"`
	// As is the owner id under which a script of Redis renews or releases a lock. For a take
	// in SQL it is the owner, if that is neither a client nor a grant.
	As string `json:"as,omitempty"`
	// Session names the client that has opened the session or lease which the request names.
	Session string `json:"session,omitempty"`
	// OwnClock means that the request contains a time from its sender's clock.
	// With [IfExpired], Number is that time in nanoseconds from the start of the run.
	OwnClock bool `json:"own_clock,omitempty"`
}

// Condition is what must hold for a request to take effect, or for a wait to end.
type Condition string

// The conditions.
const (
	IfAbsent  Condition = "absent"   // the key or row does not exist
	IfMine    Condition = "mine"     // the lock, entry or row is still the sender's
	IfVersion Condition = "version"  // the version is Terms.Number
	IfAtLeast Condition = "at-least" // the value is at least Terms.Number
	IfExpired Condition = "expired"  // the time in the row has passed
	IfIndex   Condition = "index"    // Consul's index exceeds Terms.Number
	IfOlder   Condition = "older"    // a read selects the entries up to the revision Terms.Number
)

// Mode is the way in which a client asks for a lock.
type Mode string

// The modes.
const (
	ModeRead       Mode = "read"
	ModeWrite      Mode = "write"
	ModeNoWait     Mode = "nowait"      // fail if the row is locked
	ModeSkipLocked Mode = "skip-locked" // pass over locked rows
)

// Result holds details of a reply.
type Result struct {
	// Count is the number of entries that a read has listed or, if Rows is set, of the rows that
	// an SQL statement has changed or selected.
	Count int  `json:"count,omitempty"`
	Rows  bool `json:"rows,omitempty"`
	// Value and Version are those of the one row, record or counter that was read. Of a blocking query,
	// Version is the index.
	Value   string `json:"value,omitempty"`
	Version int64  `json:"version,omitempty"`
	// Owners names the clients of the first [MaxOwners] entries in the reply, in its order.
	Owners []string `json:"owners,omitempty"`
	// Lowest names the client with the lowest number in a list of nodes whose counter has overflowed.
	Lowest string `json:"lowest,omitempty"`
	// Oldest means that the one node that was read was created before the others in its queue.
	Oldest bool `json:"oldest,omitempty"`
	// Scanned means that a locking read had no index to use, and has locked every row on its way.
	Scanned bool `json:"scanned,omitempty"`
	// Held means that a write outside a transaction has yet to commit, which its client's next request does.
	Held bool `json:"held,omitempty"`
	// Token is the fencing token in the entry of a log that was read.
	Token uint64 `json:"token,omitempty"`
	// Session is the number of the server's session that a pooler has chosen, from 1.
	Session int64 `json:"session,omitempty"`
	// Holder is the owner in a lock's row that was read, unless that is a client or one of its grants.
	Holder string `json:"holder,omitempty"`
	// Lacks is the thing without which the store cannot execute the request: [ObjectSession] or [ObjectReplicas].
	Lacks Object `json:"lacks,omitempty"`
	// Latest is the reply that a scenario's own query would have got from the latest committed data, if that
	// is known to differ.
	Latest string `json:"latest,omitempty"`
	// Uncommitted names the clients whose uncommitted changes would alter that reply. Only the built-in database
	// reports them.
	Uncommitted []string `json:"uncommitted,omitempty"`
	// Locked is set if a scenario's own statement has locked several rows. Records do not keep it.
	Locked *RowLocks `json:"-"`
}

// RowLocks describes the rows that one statement has locked. A run locks them at once, and a server one by one.
type RowLocks struct {
	Table  string // empty if it is not known
	Shared bool   // the locks let other readers in
	// Rows names them in the order of locking. It is nil on a real database, which does not reveal them.
	Rows []string
	// Ordered means that the order is certain. Without Rows, OrderBy is the clause that sets it.
	Ordered bool
	OrderBy string
}

// MaxOwners limits [Result.Owners].
const MaxOwners = 4

// Answer returns the details of e's reply, or the zero Result.
func (e *Event) Answer() Result {
	if e.Result == nil {
		return Result{}
	}
	return *e.Result
}
