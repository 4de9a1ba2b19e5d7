package trace

// Reading is a number that an actor has outside its keys. It starts at 0, and replaces the earlier
// reading of the same actor, meter and lock. A change without an event is carried by the next one.
type Reading struct {
	Actor string `json:"actor"`
	Meter Meter  `json:"meter"`
	Lock  string `json:"lock,omitempty"` // for MeterReentries
	Value int64  `json:"value"`
	Limit int64  `json:"limit,omitempty"` // the size of a pool, or the longest silence that is allowed
}

// Meter says what a [Reading] measures.
type Meter string

// The meters.
const (
	MeterIndex     Meter = "index"     // Consul's Raft index, or etcd's revision
	MeterPool      Meter = "pool"      // the connections to a database that are taken from the pool
	MeterOffset    Meter = "offset"    // the nanoseconds by which a clock was set ahead from the start
	MeterJumps     Meter = "jumps"     // the sum of a clock's jumps, in nanoseconds
	MeterDrift     Meter = "drift"     // the nanoseconds that a clock gains in a second
	MeterReentries Meter = "reentries" // a client's live grants of one lock, beyond the first
	// MeterSilence: when a primary is asked for a lock, the nanoseconds since it has heard from as many
	// replicas as it needs for a write.
	MeterSilence Meter = "silence"
)

// Disk describes a snapshot or a log from which a server can start again.
type Disk struct {
	AsOf  int64    `json:"as_of_ns"`        // the virtual time after which it lacks all changes
	Locks []string `json:"locks,omitempty"` // the locks whose keys it has
}
