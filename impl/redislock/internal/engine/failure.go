package engine

import (
	"errors"
	"slices"
	"strings"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// ErrNotSent marks a request that never left the client.
var ErrNotSent = errors.New("the request was not sent")

var errUnknownPrimary = errors.New("the sentinels know no primary of that name")

// PartialError is the failure of a request to several servers.
type PartialError interface {
	error
	// Clean reports whether the request has certainly left no lock behind.
	Clean() bool
	// Curable reports whether enough servers would answer if the failures for which
	// passes is true went away.
	Curable(passes func(error) bool) bool
}

// ChangedNothing reports whether err proves that a request was not carried out:
// the server or the protocol refused it, or it was never sent.
func ChangedNothing(err error) bool {
	if partial, ok := errors.AsType[PartialError](err); ok {
		return partial.Clean()
	}
	return isReply(err) || lifecycle.DialFailed(err) || poolBusy(err) || noSentinel(err) ||
		errors.Is(err, ErrNotSent) || errors.Is(err, redis.ErrClosed) || errors.Is(err, lock.ErrInvalid)
}

// Refused reports whether err is an error reply that waiting does not cure, such as
// a missing right.
func Refused(err error) bool { return isReply(err) && !notReady(err) && !hasCode(err, "NOREPLICAS") }

// outage reports whether a waiter should sit err out.
func (e *Engine) outage(err error) bool {
	if partial, ok := errors.AsType[PartialError](err); ok {
		return partial.Curable(e.outage)
	}
	if noSentinel(err) || hasCode(err, "READONLY") || e.keeper.Disconnected(err) {
		// Before the first answer these mean a wrong address, or a server that wants TLS.
		return e.keeper.HasReached()
	}
	return notReady(err) || poolBusy(err)
}

// notReady reports the replies of a server that is starting, busy or changing its role.
func notReady(err error) bool {
	return hasCode(err, "LOADING", "BUSY ", "TRYAGAIN", "CLUSTERDOWN", "MASTERDOWN", "READONLY", "max number of clients")
}

func poolBusy(err error) bool {
	return errors.Is(err, redis.ErrPoolTimeout) || errors.Is(err, redis.ErrPoolExhausted)
}

// noSentinel reports whether no sentinel has named a primary. go-redis has no type for that.
func noSentinel(err error) bool {
	return errors.Is(err, errUnknownPrimary) ||
		err != nil && strings.Contains(err.Error(), "all sentinels specified in configuration are unreachable")
}

func isReply(err error) bool {
	_, ok := errors.AsType[redis.Error](err)
	return ok
}

func hasCode(err error, codes ...string) bool {
	return err != nil && slices.ContainsFunc(codes, func(code string) bool { return redis.HasErrorPrefix(err, code) })
}
