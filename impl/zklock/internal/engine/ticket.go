package engine

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// Ticket is one attempt to get a lock, and its node. It belongs to the call, and
// afterwards to the hold or the clean-up.
type Ticket struct {
	key    string
	parent string // the path of the queue
	kind   Kind
	turn   Turn
	owner  string        // asked for by the caller; empty for a grant without one
	limit  time.Duration // of a fixed lease, else 0

	call    *lifecycle.Call // nil after the grant
	patient bool            // the call waits for its turn and through outages
	blocked bool            // the latest news is that another node is ahead
	behind  atomic.Bool     // it waits for another node; the owner's other calls read this

	// id stands in the name of the node. By it the node is found again when
	// the answer to its creation was lost.
	id       string
	creating *creation // the create under way, or nil
	doubt    bool      // a node may have been made
	name     string    // of the node, empty until it is known
	czxid    int64
	alone    bool // the queue was empty when the node was made
	session  zkconn.Session
	// contact is when the last request was sent that was answered.
	contact time.Time
	alive   time.Time // the session cannot time out before this
	began   time.Time // the grant
	crowded bool      // others were in the queue behind it
	czxids  map[string]int64
}

func (e *Engine) newTicket(a Ask, key string, r lock.Request) (*Ticket, error) {
	if err := checkKey(key); err != nil {
		return nil, err
	}
	t := &Ticket{
		key: key, parent: e.queuePath(key), kind: a.Kind, turn: a.Turn,
		owner: r.Owner,
	}
	switch {
	case r.Owner != "" && !a.Reentrant:
		return nil, fmt.Errorf("%w: this lock is not reentrant, so it takes no owner", lock.ErrInvalid)
	case r.TTL < 0 || r.Fixed && r.TTL == 0:
		return nil, fmt.Errorf("%w: a lease of %v", lock.ErrInvalid, r.TTL)
	case r.TTL > 0 && !r.Fixed:
		return nil, fmt.Errorf("%w: a lock on ZooKeeper has no TTL of its own, it lives with its session; set the session timeout, or ask for a fixed lease", lock.ErrInvalid)
	}
	t.limit = r.TTL
	return t, e.identify(t)
}

// identify gives the ticket a new id.
func (e *Engine) identify(t *Ticket) error {
	if t.id = e.cfg.NewOwner(); strings.Contains(t.id, "/") {
		return fmt.Errorf("%w: the id %q from NewOwner contains a slash", lock.ErrInvalid, t.id)
	}
	return nil
}

// prefix is the path of the node without its sequence number.
func (t *Ticket) prefix() string { return t.parent + "/" + protected + t.id + "-" + string(t.kind) }

// Sibling is the path of another node in the same queue.
func (t *Ticket) Sibling(name string) string { return t.parent + "/" + name }

// Owns reports whether a node is the ticket's own.
func (t *Ticket) Owns(name string) bool { return name == t.name }

// Next is that of the ticket's Turn, for a node that nobody has passed.
func (t *Ticket) Next(q []Entry, own int) (step Step, granted bool) {
	step = t.turn.Next(q, own, nil)
	return step, step.granted()
}

// Heard notes that the server was heard of at a time.
func (t *Ticket) Heard(at time.Time) { t.contact = at }

func (t *Ticket) path() string { return t.parent + "/" + t.name }

// sessionEnd returns until when the ticket's session is sure to live, given an
// answered request that was sent at that time.
func (e *Engine) sessionEnd(t *Ticket, sent time.Time) time.Time {
	return sent.Add(t.session.Timeout - t.session.Lag(e.clk.Now().Sub(sent)))
}

// deadline returns sessionEnd, or the end of a fixed lease if that comes first.
func (e *Engine) deadline(t *Ticket, sent time.Time) time.Time {
	d := e.sessionEnd(t, sent)
	if t.limit > 0 && t.began.Add(t.limit).Before(d) {
		return t.began.Add(t.limit)
	}
	return d
}

// Waiting reports that the call has to wait, and returns the context to wait with.
func (t *Ticket) Waiting() context.Context { return t.call.Waiting() }

// held records the answer that another node is ahead.
func (t *Ticket) held() {
	t.blocked = true
	t.call.Held()
}

// outage records a failure that the call sits out.
func (t *Ticket) outage(err error) {
	t.blocked = false
	t.call.Outage(err)
}

// grantInfo describes a lease on the ticket's node, without a deadline.
func (t *Ticket) grantInfo() lock.GrantInfo {
	return lock.GrantInfo{Key: t.key, Owner: cmp.Or(t.owner, t.id), Token: lock.Token(t.czxid), HasToken: true}
}
