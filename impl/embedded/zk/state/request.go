package state

import "slices"

// Op is the kind of a request, with the number that it has in the protocol.
type Op int32

// The supported requests. [Machine.Do] answers any other one [Unimplemented].
const (
	OpCreate          Op = 1
	OpDelete          Op = 2
	OpExists          Op = 3
	OpGetData         Op = 4
	OpSetData         Op = 5
	OpGetACL          Op = 6
	OpSetACL          Op = 7
	OpGetChildren     Op = 8
	OpSync            Op = 9
	OpPing            Op = 11
	OpGetChildren2    Op = 12
	OpCheck           Op = 13 // inside a Multi only
	OpMulti           Op = 14
	OpCreate2         Op = 15
	OpCheckWatches    Op = 17
	OpRemoveWatches   Op = 18
	OpCreateContainer Op = 19
	OpSetAuth         Op = 100
	OpSetWatches      Op = 101
	OpSetWatches2     Op = 105
	OpAddWatch        Op = 106
	OpCloseSession    Op = -11

	// OpError marks the result of a request inside a failed Multi.
	OpError Op = -1
)

// The flags of a create.
const (
	Persistent          int32 = 0
	Ephemeral           int32 = 1
	Sequential          int32 = 2
	EphemeralSequential int32 = Ephemeral | Sequential
	Container           int32 = 4 // with OpCreateContainer or in a Multi; otherwise Persistent
	PersistentTTL       int32 = 5 // refused with Unimplemented
	SequentialTTL       int32 = 6 // refused with Unimplemented
)

// The flags of an AddWatch. Both kinds stay in place after they fire.
const (
	WatchPersistent int32 = 0 // a node and its list of children
	WatchRecursive  int32 = 1 // a node and all nodes below it, without NodeChildrenChanged
)

// The flags of a CheckWatches or RemoveWatches, which select the watches on a path.
const (
	ChildWatches int32 = 1
	DataWatches  int32 = 2
	AnyWatches   int32 = 3
)

// AnyVersion in a request means that the version is not compared.
const AnyVersion int32 = -1

// Request is one request of a client. Op determines which fields apply.
type Request struct {
	Op   Op
	Path string // every Op but Ping, Multi, SetAuth, SetWatches, SetWatches2 and CloseSession

	Data    []byte // Create, Create2, CreateContainer, SetData
	ACL     []ACL  // Create, Create2, CreateContainer, SetACL
	Flags   int32  // Create, Create2, CreateContainer, AddWatch, CheckWatches, RemoveWatches
	Version int32  // Delete, SetData, SetACL, Check: the expected one, or AnyVersion
	Watch   bool   // Exists, GetData, GetChildren, GetChildren2

	Multi   []Request   // Multi: Create, Create2, CreateContainer, Delete, SetData and Check
	Watches *OldWatches // SetWatches, SetWatches2
	Auth    Auth        // SetAuth
}

// Has reports whether the request is, or as a Multi contains, one of kind op.
func (r Request) Has(op Op) bool {
	return r.Op == op || slices.ContainsFunc(r.Multi, func(sub Request) bool { return sub.Op == op })
}

// OldWatches lists the watches that a client sets again after reconnecting.
type OldWatches struct {
	// Since is the last zxid that the client has seen.
	Since int64
	// Data are paths of nodes that existed, Exist of nodes that did not, Child
	// of nodes whose children are watched.
	Data, Exist, Child []string
	// Persistent and Recursive are the paths given to AddWatch. Changes that
	// they missed are not reported.
	Persistent, Recursive []string
}

// Auth is a proof of identity. The scheme "digest" takes "user:password"; the
// scheme "ip" is accepted and adds no identity.
type Auth struct {
	Scheme string
	Data   []byte
}

// Response is the answer to a Request.
type Response struct {
	// Op is that of the request; in the results of a failed Multi, OpError.
	Op Op
	// Zxid is the transaction of a write, or the latest transaction for a read.
	Zxid int64
	// Code is the outcome. A Multi is answered OK even when it failed; its
	// results then say why, as in the protocol.
	Code Code

	Path     string     // Create, Create2, CreateContainer, Sync
	Data     []byte     // GetData
	Stat     Stat       // Create2, CreateContainer, Exists, GetData, SetData, GetACL, SetACL, GetChildren2
	Children []string   // GetChildren, GetChildren2: names, sorted
	ACL      []ACL      // GetACL
	Results  []Response // Multi: one for each request
}

// EventType is the kind of change to a watched node.
type EventType int32

// The event types, with the numbers of the protocol.
const (
	NodeCreated         EventType = 1
	NodeDeleted         EventType = 2
	NodeDataChanged     EventType = 3
	NodeChildrenChanged EventType = 4
)

// Event reports that a watch fired. This ends the watch, unless AddWatch set it.
type Event struct {
	Type EventType
	Path string
}
