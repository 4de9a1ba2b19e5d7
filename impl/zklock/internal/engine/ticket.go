package engine

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// Ticket is one attempt to get a lock, with its node in the queue. It belongs to the
// call, and afterwards to the hold or the clean-up.
type Ticket struct {
	*Engine
	spec     *Spec
	key      string
	parent   string        // the path of the queue
	owner    string        // from lock.WithOwner
	fixedTTL time.Duration // from lock.WithFixedLease
	asked    time.Time     // when the call began to queue

	call     *lifecycle.Call // nil after the grant
	waits    bool            // the call waits for its turn and through outages
	watching atomic.Bool     // the call waits for another node; the owner's other calls read this

	id       string    // in the node's name, to find the node after a lost answer
	creating *creation // the create under way, or nil
	mayExist bool      // the server may have a node for this ticket
	name     string    // of the node, empty until it is known
	czxid    int64
	early    *listing // sent behind the create that made the node; nil once it is used
	alone    bool     // the queue was empty when the node was created

	session    zkconn.Session
	contact    time.Time // when the last answered request was sent
	aliveUntil time.Time // the session cannot time out before this

	passed map[string]bool  // the nodes ahead whose data is passMark
	czxids map[string]int64 // of other nodes; see [Ticket.czxidOf]
}

func (e *Engine) newTicket(spec *Spec, key string, r lock.Request) (*Ticket, error) {
	if err := lifecycle.CheckName("key", key, maxKey); err != nil {
		return nil, err
	}
	switch {
	case r.Owner != "" && spec.Kind == Permit:
		return nil, fmt.Errorf("%w: this lock is not reentrant, so it takes no owner", lock.ErrInvalid)
	case r.TTL < 0:
		return nil, fmt.Errorf("%w: a lease of %v", lock.ErrInvalid, r.TTL)
	case r.TTL > 0 && !r.Fixed:
		return nil, fmt.Errorf("%w: a lock on ZooKeeper has no TTL of its own, it lives with its session; set the session timeout, or ask for a fixed lease", lock.ErrInvalid)
	}
	t := &Ticket{Engine: e, spec: spec, key: key, parent: e.queuePath(spec, key), owner: r.Owner, fixedTTL: r.TTL}
	return t, t.newID()
}

func (t *Ticket) newID() error {
	t.id = t.cfg.NewOwner()
	if strings.Contains(t.id, "/") {
		return fmt.Errorf("%w: the id %q from NewOwner contains a slash", lock.ErrInvalid, t.id)
	}
	return nil
}

// Name returns the name of the ticket's node, or "" while it is not known.
func (t *Ticket) Name() string { return t.name }

// ForgetNode drops the ticket's node without deleting it.
func (t *Ticket) ForgetNode() { t.name, t.mayExist, t.passed, t.early = "", false, nil, nil }

// Sibling returns the path of a node in the ticket's queue.
func (t *Ticket) Sibling(name string) string { return t.parent + "/" + name }

func (t *Ticket) path() string { return t.Sibling(t.name) }

// Alone reports whether the ticket holds the lock without listing the queue.
func (t *Ticket) Alone() bool { return t.alone && t.SessionAlive() }

// Waits reports whether the call is an Acquire rather than a TryAcquire.
func (t *Ticket) Waits() bool { return t.waits }

// Waiting reports that the call has to wait, and returns the context to wait with.
func (t *Ticket) Waiting() context.Context { return t.call.Waiting() }

// SessionAlive reports whether the ticket's session cannot have timed out yet. On an
// ensemble this is an estimate, which a grant has to confirm.
func (t *Ticket) SessionAlive() bool { return t.clk.Now().Before(t.aliveUntil) }

// SessionTimeout returns the timeout of the ticket's session.
func (t *Ticket) SessionTimeout() time.Duration { return t.session.Timeout }

// SetContact sets the time from which the lease will count.
func (t *Ticket) SetContact(at time.Time) { t.contact = at }

// sessionChanged reports whether the client has lost the ticket's session.
func (t *Ticket) sessionChanged() bool { return t.conn.Session().ID != t.session.ID }

// sessionEnd returns the earliest end of the session, given an answered request.
func (t *Ticket) sessionEnd(sent time.Time) time.Time {
	return sent.Add(t.session.Timeout - t.session.Lag(t.clk.Now().Sub(sent)))
}
