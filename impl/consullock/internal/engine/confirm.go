package engine

import "github.com/hashicorp/consul/api"

const (
	emptyIndex     = 1 // the index of a store that has never had a key
	overtakeWrites = 2 // another session takes the key, and ends
)

// mayHaveSkippedDelay reports whether a grant can lie within another session's lock-delay.
//
// Consul checks the delay before it commits a request (kvsPreApply in agent/consul/kvs_endpoint.go), so it misses a
// session that ends in between. If that session releases its key, the request's condition fails. If it deletes the
// key, "the key does not exist" holds. Reading first is no cure: the session can take the key after the read, unless
// the log has no room for its writes between the read and the grant.
func (c *call) mayHaveSkippedDelay(asked, granted KeyVersion) bool {
	if c.cfg.Behavior != api.SessionBehaviorDelete || asked.Index != 0 {
		return false
	}
	absentAt := max(c.readAt, emptyIndex)
	wentBack := granted.Index <= absentAt // after a restore
	return wentBack || granted.Index > absentAt+overtakeWrites
}

// confirm locks a granted key again. That changes nothing, but Consul refuses it during a lock-delay, even to the
// holder. Unless the outcome is Granted, confirm frees the key.
func (c *call) confirm(h *hold) (Outcome, error) {
	ctx, cancel := c.withTimeout(c.ctx, h.session.ttl)
	defer cancel()
	index, outcome, err := c.backend.Lock(ctx, h.version, h.contender)
	switch outcome {
	case Granted:
		h.version.Index = index
		return Granted, nil
	case SessionGone:
		c.expire(h.session)
	}
	c.giveBack(h)
	return outcome, err
}
