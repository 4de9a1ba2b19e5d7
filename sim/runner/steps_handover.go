package runner

import (
	"fmt"
	"slices"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// giver returns the other client whose grant a step releases, or nil.
func (c *client) giver(s *script.Step) *client {
	of, ok := s.Option("of")
	if !ok || s.Verb.Text != "release" || of.Text == c.name {
		return nil
	}
	return c.x.client(script.Word(of))
}

// handedOver returns the other client's grant that a step releases: its latest one
// of the lock, even if that has ended. It is nil if there is none.
func (c *client) handedOver(s *script.Step) *grant {
	if giver := c.giver(s); giver != nil {
		for _, g := range slices.Backward(giver.history) {
			if g.key == c.x.key(s) && (mode(s) == "" || g.mode == mode(s)) {
				return g
			}
		}
	}
	return nil
}

// releaseFor releases another client's grant over this client's own connection.
func (c *client) releaseFor(s *script.Step) error {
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
		return cannot(fmt.Sprintf("a lock of kind=%s can be released only by the client that took it", c.x.params["kind"]))
	case c.x.params["reentry"] == "on":
		return cannot("with reentry=on an owner id names a client, not one of its grants")
	case g == nil:
		return fmt.Errorf("%w: %s has not been granted %s", lock.ErrNotHeld, c.giver(s).name, c.x.key(s))
	}
	return releaser.ReleaseAs(background, g.key, g.lease.Owner())
}
