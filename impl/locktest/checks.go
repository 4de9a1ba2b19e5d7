package locktest

// checks lists all rules, the basic ones first.
var checks = []check{
	{"a lease from grant to release", nil, oneLease},
	{"every grant has an owner of its own", nil, owners},
	{"a held lock is refused, and other keys are not", nil, exclusion},
	{"one of two releases of a lease succeeds", nil, releaseTwice},
	{"a lock.Releaser releases the named grant and no other", nil, releaseAs},
	{"requests that cannot be are invalid", nil, invalidRequests},
	{"a release lets a waiter in", nil, releaseWakesWaiter},
	{"the context bounds the waiting and not the hold", nil, contextOfAcquire},
	{"a wait that is cancelled leaves nothing", nil, cancelledWait},
	{"a context that has ended acquires nothing", nil, endedContext},
	{"one holder at a time under contention", nil, contention},
	{"renewal keeps a lease", func(c Capabilities) bool { return !c.NoRenew }, renewal},
	{"leases end where no renewal is promised", func(c Capabilities) bool { return c.NoRenew && !c.Unbounded }, noRenewal},
	{"Renew does not revive a released lease", nil, renewReleased},
	{"Renew does not revive a lost lease", timed, renewLost},
	{"a lease without renewal ends in time", timed, expiry},
	{"a late release does not free the successor", timed, lateRelease},
	{"a crashed holder is succeeded", nil, crashedHolder},
	{"a crashed waiter is passed over", nil, crashedWaiter},
	{"tokens grow", func(c Capabilities) bool { return c.Fencing }, tokens},
	{"no token where none is promised", func(c Capabilities) bool { return !c.Fencing }, noTokens},
	{"waiters are served in order", func(c Capabilities) bool { return c.Fair }, order},
	{"an owner enters again", func(c Capabilities) bool { return c.Reentrant }, reentry},
	{"a held lock is ErrHeld", reportsHeld, heldError},
	{"an outage is not ErrHeld", reportsHeld, outageError},
	{"calls and releases are reported", hasEvents, callEvents},
	{"renewals and losses are reported", hasEvents, leaseEvents},
	{"Release works with an ended context", func(c Capabilities) bool { return c.FinishesRelease }, releaseWithEndedContext},
	{"Inspect shows the holder", inspects, inspecting(inspectHolder)},
	{"Free passes the lock on", inspects, inspecting(freeHolder)},
	{"a stale Free is refused", inspects, inspecting(staleFree)},
	{"Close releases held locks", closes, closing(closeHolder)},
	{"Close leaves a lock that was handed over", closes, handedOver},
	{"Close ends waits", closes, closing(closeWaiter)},
	{"goroutines end with their leases", nil, goroutines},
}

func reportsHeld(c Capabilities) bool { return c.ReportsHeld }
func hasEvents(c Capabilities) bool   { return c.Events }
func inspects(c Capabilities) bool    { return c.Inspects }
func closes(c Capabilities) bool      { return c.Closes }
func timed(c Capabilities) bool       { return !c.SessionBound && !c.Unbounded }
