// Package zkconn supports the production locks on ZooKeeper: it defines the client that package
// zklock needs, and implements it on github.com/go-zookeeper/zk. It replaces that client's channels
// with contexts and callbacks, so that the locks block only in a [Conn] or a clock.Clock.
package zkconn

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// The errors of requests. Each also wraps the error of go-zookeeper.
var (
	// ErrNoNode: there is no node of this path, or for a create no parent.
	ErrNoNode = errors.New("zookeeper: no such node")

	// ErrNodeExists: the node already exists.
	ErrNodeExists = errors.New("zookeeper: node exists")

	// ErrNotEmpty: the node has children and cannot be deleted.
	ErrNotEmpty = errors.New("zookeeper: node has children")

	// ErrRefused: the server refused the request for another reason. Nothing changed.
	ErrRefused = errors.New("zookeeper: request refused")

	// ErrBusy: the server throttles requests or a quota is exceeded, so the same
	// request may succeed later. It is also ErrRefused.
	ErrBusy = fmt.Errorf("%w for the time being", ErrRefused)

	// ErrServerFailure: the server answered with an internal or unknown error. The
	// request may have been applied.
	ErrServerFailure = errors.New("zookeeper: server failure")

	// ErrSessionExpired: the session ended before the request was applied.
	// It is also lock.ErrSessionExpired.
	ErrSessionExpired = fmt.Errorf("zookeeper: %w", lock.ErrSessionExpired)

	// ErrDisconnected: no answer came. The request may have been applied, and an ensemble
	// may still commit it. Call [Conn.Sync] before reading whether it took effect.
	ErrDisconnected = errors.New("zookeeper: connection lost")

	// ErrNoServer: no server could be reached, so the request was not sent. It is
	// also ErrDisconnected.
	ErrNoServer = fmt.Errorf("%w: no server can be reached", ErrDisconnected)

	// ErrClosed: the Conn was closed. It is also lock.ErrClosed.
	ErrClosed = fmt.Errorf("zookeeper: %w", lock.ErrClosed)
)

// Mode is the kind of a node.
type Mode int

const (
	// Persistent nodes stay until they are deleted.
	Persistent Mode = iota
	// EphemeralSequential nodes end with the session that made them. The
	// server appends the next number of the parent to their name.
	EphemeralSequential
	// Ephemeral nodes end with the session that made them, and keep their name.
	Ephemeral
)

// Session is a client's session on the server. It survives reconnections, but never
// comes back once it has expired.
type Session struct {
	// ID is 0 while there is no session.
	ID int64
	// Timeout is the negotiated timeout: the session expires after that much silence.
	Timeout time.Duration

	traffic *traffic // nil on a standalone server
	client  *Client
}

// Client returns the client that has the session, or nil if it is not a [Client]'s. Through it a lock
// checks the server, also if it was given a wrapper of the client.
func (s Session) Client() *Client { return s.client }

// Node is a node as one request saw it.
type Node struct {
	Path string
	// Czxid is the transaction that created the node. It grows from node to
	// node over the whole server.
	Czxid int64
	// Owner is the session of an ephemeral node, else 0.
	Owner int64
	Data  []byte
	// Alone means that Create made the only child of its parent, so that a lock need
	// not list its queue. A Conn may always leave it false, as [Client] does.
	Alone bool
}

// Conn is a ZooKeeper client. It keeps its session alive with pings, moves it to a new
// connection when the old one breaks, and opens a new session after an expiry.
//
// Every method that takes a context blocks until the server has answered, the
// connection is lost or the context ends. A request whose context ended may
// still be applied, and later than requests that were made after it. Methods
// are safe for concurrent use.
//
// A wrapper of a [Client], as for metrics, must return the client's [Session] and pass contexts on.
type Conn interface {
	// Session returns the current session.
	Session() Session

	// OnSessionEnd calls f with the id of every session that has expired, as
	// soon as the client knows. It also does so when a server resumes the session
	// with a shorter timeout, which voids deadlines that count on the old one.
	// A client that closes its session calls f before it tells the server.
	// f must not block. The returned function ends the calls.
	OnSessionEnd(f func(id int64)) (stop func())

	// Create creates a node. The result has its full name and, at least for an
	// ephemeral node, its Czxid.
	Create(ctx context.Context, path string, mode Mode) (Node, error)

	// Delete removes a node of any version.
	Delete(ctx context.Context, path string) error

	// Get reads a node.
	Get(ctx context.Context, path string) (Node, error)

	// Set replaces the data of a node, whatever its version.
	Set(ctx context.Context, path string, data []byte) error

	// Children lists the names below a node, in no order.
	Children(ctx context.Context, path string) ([]string, error)

	// Watch reads a node and calls notify once when it is next changed or
	// deleted, or when the watch is lost with its session. It sets no watch
	// where it returns an error. notify must not block. The returned function
	// withdraws notify and must be called.
	Watch(ctx context.Context, path string, notify func()) (Node, func(), error)

	// WatchChildren lists the names below a node and calls notify once when
	// the list next changes. Otherwise it is like Watch.
	WatchChildren(ctx context.Context, path string, notify func()) ([]string, func(), error)

	// Sync returns when the server has caught up with its leader. Unlike a read,
	// it proves that the server still reaches the leader. See also [Session.Confirm].
	Sync(ctx context.Context, path string) error
}
