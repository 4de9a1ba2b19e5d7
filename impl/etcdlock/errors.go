package etcdlock

import (
	"errors"
	"fmt"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
)

var (
	// errOutage marks a request that got no usable answer, even after retries.
	errOutage = errors.New("no answer from etcd")
	// errNotSent marks a request that never left the process.
	errNotSent = errors.New("not connected")
	// errDeclined marks a request that changed nothing and may succeed later.
	errDeclined = errors.New("declined for the moment")

	// errFull leaves the outcome open: etcd applies the write that crosses its quota
	// and then reports this error (quotaApplierV3 in server/etcdserver/apply).
	errFull    = rpctypes.ErrNoSpace
	errLearner = rpctypes.Error(rpctypes.ErrGRPCNotSupportedForLearner)
)

// classify marks the errors that etcd returns before it changes anything: from its
// interceptors and argument checks (server/etcdserver/api/v3rpc), before a proposal
// (v3_server.go), and from the checks that precede applying it (apply, txn).
// Any other error leaves the outcome open.
func classify(err error) error {
	named, _ := errors.AsType[rpctypes.EtcdError](err)
	switch error(named) {
	case rpctypes.ErrLeaseNotFound:
		return ErrLeaseNotFound
	case rpctypes.ErrNoLeader, errLearner, rpctypes.ErrNotCapable, rpctypes.ErrTooManyRequests, rpctypes.ErrAuthOldRevision:
		return fmt.Errorf("%w: %w", errDeclined, err)
	case rpctypes.ErrPermissionDenied, rpctypes.ErrUserEmpty, rpctypes.ErrUserNotFound, rpctypes.ErrAuthFailed, rpctypes.ErrInvalidAuthToken,
		rpctypes.ErrEmptyKey, rpctypes.ErrDuplicateKey, rpctypes.ErrTooManyOps, rpctypes.ErrRequestTooLarge,
		rpctypes.ErrLeaseExist, rpctypes.ErrLeaseTTLTooLarge:
		return fmt.Errorf("%w: %w", ErrRefused, err)
	}
	return err
}

// answered reports whether err, nil included, is etcd's final answer to a request.
func answered(err error) bool {
	return err == nil || errors.Is(err, ErrRefused) || errors.Is(err, ErrLeaseNotFound)
}

// changedNothing reports whether a request without a final answer certainly had no effect.
func changedNothing(err error) bool {
	return errors.Is(err, errNotSent) || errors.Is(err, errDeclined)
}

// isOutage reports whether Acquire waits through err.
func isOutage(err error) bool { return errors.Is(err, errOutage) || errors.Is(err, errFull) }
