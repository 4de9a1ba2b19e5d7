package testbed

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/sim/record"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// grant is a client's attempt to get a lock. Re-entry nests grants of the same lock.
type grant struct {
	key   string
	lease lock.Lease // nil if refused
	mode  string     // read or write; empty for locks that have no modes
	over  bool       // released, or refused and its release skipped

	ignored bool // refused, but the client goes on
}

// refused reports whether the client's last attempt was refused.
func (c *Client) refused() bool {
	n := len(c.grants)
	return n > 0 && c.grants[n-1].lease == nil
}

// holds reports whether the client has an unreleased grant of the lock.
func (c *Client) holds(key string) bool {
	return slices.ContainsFunc(c.grants, func(g *grant) bool { return g.key == key && g.lease != nil && !g.over })
}

// lease returns the lease that the client acts under: the latest that it has not released, or else that of its
// last attempt, which is nil after a refusal. The lease may have ended without the client knowing.
func (c *Client) lease() lock.Lease {
	if len(c.grants) == 0 {
		return nil
	}
	for _, g := range slices.Backward(c.grants) {
		if g.lease != nil && !g.over {
			return g.lease
		}
	}
	return c.grants[len(c.grants)-1].lease
}

// pruneGrants forgets refusals and released grants before a new attempt.
func (c *Client) pruneGrants() {
	c.grants = slices.DeleteFunc(c.grants, func(g *grant) bool { return g.lease == nil || g.over })
}

// beginAttempt tells the stores that the client is asking for a lock, until recordAttempt.
func (c *Client) beginAttempt(key string) {
	c.x.rec.Enter(c.Name, record.Call{Purpose: trace.PurposeTake, Lock: key})
}

// recordAttempt records the result of an attempt and returns err.
func (c *Client) recordAttempt(key, mode string, lease lock.Lease, err error) error {
	c.x.rec.Ask(c.Name, "")
	c.x.rec.Enter(c.Name, record.Call{})
	c.pruneGrants()
	if err != nil {
		c.noteFailure(key, err)
		c.grants = append(c.grants, &grant{key: key, mode: mode})
		return err
	}
	g := &grant{key: key, mode: mode, lease: lease}
	c.grants, c.history = append(c.grants, g), append(c.history, g)
	c.x.rec.Hold(c.Proc, lease, mode == modeRead || c.x.cfg.permits > 1)
	return nil
}

// open returns the latest unreleased grant of a lock, or nil. An empty mode matches
// any.
func (c *Client) open(key, mode string) *grant {
	for _, g := range slices.Backward(c.grants) {
		if g.key == key && !g.over && (mode == "" || g.mode == mode) {
			return g
		}
	}
	return nil
}

// The modes of a read-write lock.
const (
	modeRead  = "read"
	modeWrite = "write"
)

// mode returns the mode that the step names, or "".
func (s *Step) mode() string { return slicex.Find([]string{modeRead, modeWrite}, s.flag) }

// readWriter is a lock that has modes.
type readWriter interface {
	Reader() lock.Locker
	Writer() lock.Locker
}

// lockerFor returns the client's lock in the step's mode.
func (c *Client) lockerFor(s *Step) (lock.Locker, error) {
	m := s.mode()
	if m == "" {
		return c.locker, nil
	}
	rw, ok := c.locker.(readWriter)
	switch {
	case !ok:
		return nil, cannot("this lock cannot be acquired for " + strings.TrimSuffix(m, "e") + "ing")
	case m == modeRead:
		return rw.Reader(), nil
	}
	return rw.Writer(), nil
}

// key returns the key of the step's lock.
func (c *Client) key(s *Step) string {
	if v, ok := s.Options["on"]; ok {
		return v
	}
	return c.x.Locks[0]
}

// originalHolder returns the other client whose grant a step releases, or nil.
func (c *Client) originalHolder(s *Step) *Client {
	of, ok := s.Options["of"]
	if !ok || !s.Verb.Has(verbs.Releases) || of == c.Name {
		return nil
	}
	return c.x.Client(of)
}

// handedOver returns the other client's grant that a step releases: its latest one
// of the lock, even if that has ended. It is nil if there is none.
func (c *Client) handedOver(s *Step) *grant {
	if originalHolder := c.originalHolder(s); originalHolder != nil {
		for _, g := range slices.Backward(originalHolder.history) {
			if g.key == c.key(s) && (s.mode() == "" || g.mode == s.mode()) {
				return g
			}
		}
	}
	return nil
}

// releaseFor releases another client's grant over this client's own connection.
func (c *Client) releaseFor(s *Step) error {
	g, locker := c.handedOver(s), c.locker
	if rw, ok := locker.(readWriter); ok {
		locker = rw.Writer()
		if g != nil && g.mode == modeRead {
			locker = rw.Reader()
		}
	}
	releaser, ok := locker.(lock.Releaser)
	switch {
	case !ok:
		return cannot(fmt.Sprintf("a lock of kind=%s can be released only by the client that took it", c.x.kind.Name))
	case c.x.cfg.reentry:
		return cannot("with reentry=on an owner id names a client, not one of its grants")
	case g == nil:
		return fmt.Errorf("%w: %s has not been granted %s", lock.ErrNotHeld, c.originalHolder(s).Name, c.key(s))
	}
	return releaser.ReleaseAs(background, g.key, g.lease.Owner())
}

// wrongID is the flag of a release under an owner id that holds nothing.
const wrongID = "wrong-id"

// releaseWrongID sends a release under a new owner id. The client's own lease stays open, and
// its watchdog keeps running.
func (c *Client) releaseWrongID(s *Step) error {
	releaser, ok := c.locker.(lock.Releaser)
	switch {
	case !ok:
		return cannot(fmt.Sprintf("a lock of kind=%s cannot be released by an owner id", c.x.kind.Name))
	case c.originalHolder(s) != nil:
		return cannot(`"of" and "wrong-id" exclude each other`)
	}
	return releaser.ReleaseAs(background, c.key(s), c.newOwner())
}
