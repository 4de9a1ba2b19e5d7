package stage

import (
	"fmt"
	"slices"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// originalHolder returns the other client whose grant a step releases, or nil.
func (c *Client) originalHolder(s *Step) *Client {
	of, ok := s.Options["of"]
	if !ok || s.Verb.Name != "release" || of == c.Name {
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
