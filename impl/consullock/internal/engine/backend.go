package engine

import (
	"context"
	"time"
)

// maxRead is the number of operations that every Consul allows in a transaction.
const maxRead = 64

// Backend is the part of Consul that a lock uses. Its methods block only in a request.
// After [ErrRejected] or [ErrNotSent] nothing has changed. After any other error the
// request may have been applied.
type Backend interface {
	// CreateSession creates a session without health checks.
	CreateSession(ctx context.Context, spec SessionSpec) (id string, err error)

	// RenewSession gives the session its full TTL again. It reports false when
	// the session does not exist.
	RenewSession(ctx context.Context, id string) (bool, error)

	// DestroySession invalidates the session, which frees what it holds and
	// starts the lock-delay. An unknown session is no error.
	DestroySession(ctx context.Context, id string) error

	// Lock takes the key for c in one transaction, if it still has version v. It returns the
	// index of the grant.
	Lock(ctx context.Context, v KeyVersion, c Contender) (index uint64, o Outcome, err error)

	// Unlock deletes the key if it still has version v and, unless that is empty, c's
	// session. It reports whether it did.
	Unlock(ctx context.Context, v KeyVersion, c Contender) (bool, error)

	// Get returns the key as the current leader has it. It never waits.
	Get(ctx context.Context, key string) (Entry, error)

	// Read is Get for up to maxRead keys in one request.
	Read(ctx context.Context, keys []string) ([]Entry, error)

	// Ping checks that the server has a leader and knows the token.
	Ping(ctx context.Context) error

	// Agent returns the settings of the agent that the client talks to.
	Agent(ctx context.Context) (Agent, error)

	// WatchKey returns the key and the answer's index, once that exceeds since or wait has
	// passed. If since is 0 it does not block.
	WatchKey(ctx context.Context, key string, since uint64, wait time.Duration) (Entry, uint64, error)

	// WatchTree is WatchKey for all keys that start with prefix.
	WatchTree(ctx context.Context, prefix string, since uint64, wait time.Duration) ([]Entry, uint64, error)
}

// SessionSpec describes a session to create. A LockDelay of zero means none.
type SessionSpec struct {
	Name      string
	TTL       time.Duration
	LockDelay time.Duration
	Behavior  string
}

// Entry is a key as the server has it. An absent one has index 0.
type Entry struct {
	Key     string
	Index   uint64 // ModifyIndex
	Session string // that holds the key, or empty
	Owner   string // the value
	Flags   uint64
	Plain   bool // the latest write was no lock operation, so LockIndex is 0
}

// KeyVersion is a key at one ModifyIndex. Index 0 means that the key does not exist.
type KeyVersion struct {
	Key   string
	Index uint64
}

// Contender identifies an attempt: Session the process, and Owner one grant within it.
type Contender struct {
	Session string
	Owner   string
	Flags   uint64 // marks the key as part of a lock of this kind
}

// holds reports whether e is locked for c.
func (c Contender) holds(e Entry) bool { return e.Session == c.Session && e.Owner == c.Owner }

// Outcome is the answer to [Backend.Lock].
type Outcome int

// The outcomes.
const (
	Refused     Outcome = iota // the key has changed
	Granted                    // the contender holds the key
	Delayed                    // a lock-delay keeps everybody out
	SessionGone                // the contender's session does not exist
)
