package lifecycle

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"slices"
	"syscall"
)

// Reached records that the backend has answered, so its address is right.
func (k *Keeper) Reached() { k.reached.Store(true) }

// HasReached reports whether the backend has ever answered.
func (k *Keeper) HasReached() bool { return k.reached.Load() }

// Disconnected reports whether err is a lost connection or a request without an
// answer, after which a waiter retries. A failure to connect counts only after
// [Keeper.Reached]; before that the address is probably wrong. A TLS error never counts.
func (k *Keeper) Disconnected(err error) bool {
	if DialFailed(err) {
		return k.reached.Load()
	}
	if op, ok := errors.AsType[*net.OpError](err); ok {
		return op.Op != "remote error" && op.Op != "local error" // alerts of crypto/tls
	}
	return slices.ContainsFunc(disconnections, func(kind error) bool { return errors.Is(err, kind) })
}

var disconnections = []error{
	io.EOF, io.ErrUnexpectedEOF, io.ErrClosedPipe, net.ErrClosed, os.ErrDeadlineExceeded, context.DeadlineExceeded,
	syscall.ECONNRESET, syscall.EPIPE,
}

// DialFailed reports whether err is a failure to connect, so that nothing was sent.
func DialFailed(err error) bool {
	_, lookup := errors.AsType[*net.DNSError](err)
	op, ok := errors.AsType[*net.OpError](err)
	return lookup || ok && op.Op == "dial"
}

// Outage records a failure after which the call retries. The first of a series is
// reported as a warning, and the last becomes part of the error if the call gives up.
// The end of the caller's own time does not replace an earlier reason for waiting.
func (c *Call) Outage(err error) {
	if (c.held || c.outage != nil) && c.ranOutOfTime(err) {
		return
	}
	if c.outage == nil {
		c.Warn(err)
	}
	c.outage, c.held = err, false
}

// ranOutOfTime reports whether err is a timeout at the caller's deadline. A connection
// can notice that deadline just before the context does.
func (c *Call) ranOutOfTime(err error) bool {
	timeout := errors.Is(err, os.ErrDeadlineExceeded) || errors.Is(err, context.DeadlineExceeded)
	deadline, limited := c.ctx.Deadline()
	return timeout && limited && !c.keeper.clk.Now().Before(deadline)
}

var errStillQueued = errors.New("the server did not confirm that the waiter has left the queue")

// LeaveFailed records that a waiter that gave up could not leave the server's queue. A
// watch stays silent during an outage, so this overrides an earlier [Call.Held].
func (c *Call) LeaveFailed() {
	if c.held {
		c.Outage(errStillQueued)
	}
}

// Answered ends an outage. [Call.Attempt] calls it by itself.
func (c *Call) Answered() {
	c.outage = nil
	c.keeper.Reached()
}

// Held records the answer that somebody else has the lock or is ahead. If the wait
// then runs out without an [Call.Outage], its error is also lock.ErrHeld.
// [Call.Attempt] calls it by itself.
func (c *Call) Held() {
	c.Answered()
	c.held = true
}
