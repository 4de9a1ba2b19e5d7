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
	// ChangedNothing reports whether the request has certainly left no lock behind.
	ChangedNothing() bool
	// Retryable reports whether a quorum would answer once the transient failures are over.
	Retryable(transient func(error) bool) bool
}

// ChangedNothing reports whether err proves that a request had no effect: the server
// or the protocol refused it, or it was never sent.
func ChangedNothing(err error) bool {
	if partial, ok := errors.AsType[PartialError](err); ok {
		return partial.ChangedNothing()
	}
	if _, ok := errors.AsType[undone](err); ok {
		return true
	}
	return hasCode(err, notExecuted...) && !Aborted(err) || lifecycle.DialFailed(err) || poolBusy(err) || noServer(err) ||
		errors.Is(err, ErrNotSent) || errors.Is(err, redis.ErrClosed) || errors.Is(err, lock.ErrInvalid)
}

// undone is the error of an [Aborted] grant whose writes have been reverted.
type undone struct{ error }

// Unwrap returns the error of the script.
func (u undone) Unwrap() error { return u.error }

// isOutage reports whether a waiter should retry after err.
func (l *Locker) isOutage(err error) bool {
	if partial, ok := errors.AsType[PartialError](err); ok {
		return partial.Retryable(l.isOutage)
	}
	if errors.Is(err, redis.ErrClusterTopologyUnhealthy) { // the cluster itself has reported its failed primary
		return true
	}
	if noServer(err) || hasCode(err, demoted...) || l.keeper.Disconnected(err) {
		// Before the first answer these mean a wrong address, or a server that wants TLS.
		return l.keeper.HasReached()
	}
	return transient(err) || poolBusy(err)
}

func poolBusy(err error) bool {
	return errors.Is(err, redis.ErrPoolTimeout) || errors.Is(err, redis.ErrPoolExhausted)
}

// noServerTexts identify the errors of [noServer] for which go-redis exports no stable name.
var noServerTexts = []string{
	"all sentinels specified in configuration are unreachable", "all ring shards are down", "cluster has no nodes",
	"multidb: no healthy database available",
}

// noServer reports whether go-redis has found no server for a request, for example because no
// sentinel has named a primary, or because a cluster has marked the key's primary as failed.
func noServer(err error) bool {
	if err == nil {
		return false
	}
	return errors.Is(err, errUnknownPrimary) || errors.Is(err, redis.ErrClusterTopologyUnhealthy) ||
		slices.ContainsFunc(noServerTexts, func(text string) bool { return strings.Contains(err.Error(), text) })
}
