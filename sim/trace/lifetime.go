package trace

// Deadline is the time at which a store ends something that is not a key with an expiry. It
// replaces the earlier deadline of the same store, object and name.
type Deadline struct {
	Store string `json:"store"` // of an ensemble, the first server
	// Object is [ObjectSession], [ObjectLockDelay], or [ObjectLock] for a lease that is written
	// in a record.
	Object Object `json:"object"`
	Name   string `json:"name"`            // of the session, or else of the lock
	Owner  string `json:"owner,omitempty"` // the client whose session or lease it is
	// Since is the virtual time at which it was set. ZooKeeper's pings have no events, so the next
	// event of any actor carries the latest deadline, and Since is earlier than that event.
	Since int64 `json:"since_ns"`
	// Until is the deadline in virtual time; 0 means that there is none any more.
	Until int64 `json:"until_ns,omitempty"`
}

// End says why a key, a lease or a session has ended.
type End struct {
	Store  string `json:"store"`
	Object Object `json:"object,omitempty"` // empty for a key whose use nobody knows
	Name   string `json:"name"`
	Owner  string `json:"owner,omitempty"` // the client whose it was
	Cause  Cause  `json:"cause"`
	// Silence is the time since ZooKeeper last had a request or a ping of the session, in nanoseconds.
	// It is 0 for other stores.
	Silence int64 `json:"silence_ns,omitempty"`
}

// Cause is the reason for an [End]. A key that ends with its session has the session's cause.
type Cause string

// The causes of ends.
const (
	CauseExpired   Cause = "expired"    // its time ran out
	CauseLapsed    Cause = "lapsed"     // the lease is over, but its record or row stays
	CauseReleased  Cause = "released"   // by a request of its owner, or by anybody's with PurposeRelease
	CauseTakenOver Cause = "taken-over" // by another client's request with PurposeTake
	CauseDeleted   Cause = "deleted"    // by any other request
	CauseClosed    Cause = "closed"     // the client ended its session
	// CauseDisconnected: the connection that the session depends on is gone.
	CauseDisconnected Cause = "disconnected"
	CauseRevoked      Cause = "revoked" // a fault ended the session before its time
	CauseRemoved      Cause = "removed" // a fault deleted the key, as an operator or an eviction does
	CauseLost         Cause = "lost"    // the store went down, or went back to older data
	CauseCopied       Cause = "copied"  // a replica followed its primary
)
