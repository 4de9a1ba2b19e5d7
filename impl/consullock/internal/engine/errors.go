package engine

import (
	"cmp"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"slices"
	"strings"

	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// After these errors a request has changed nothing.
var (
	ErrRejected = errors.New("rejected by the server")
	ErrNotSent  = errors.New("not sent")

	errBusy = errors.New("the server is busy")
	errTLS  = errors.New("TLS failed")
)

// statusClientGone is nginx's status for a request that it has given up.
const statusClientGone = 499

// Classify marks an error of the client if it proves that the request changed nothing.
//
// Consul gives a status from 400 to 499 only before it writes (handleErr in its
// agent/http.go). Every other failure has status 500 or 503, whether it comes before
// or after the write and whether it is temporary or not, so the permanent ones are known
// by their text.
func Classify(err error) error {
	status, _ := errors.AsType[api.StatusError](err)
	reason := strings.ToLower(status.Body)
	var kind error
	switch {
	case status.Code == http.StatusTooManyRequests:
		kind = errBusy
	case status.Code == http.StatusRequestTimeout, status.Code == statusClientGone:
		return err // from a proxy, which may have passed the request on
	case strings.Contains(reason, "invalid key name"): // hashicorp/consul issue 22835
		kind = fmt.Errorf("%w: %w", lock.ErrInvalid, ErrRejected)
	case status.Code >= 400 && status.Code < 500, strings.Contains(reason, "invalid session ttl"):
		kind = ErrRejected
	case lifecycle.DialFailed(err):
		kind = ErrNotSent
	case handshakeFailed(err):
		kind = errTLS
	default:
		return err
	}
	return fmt.Errorf("%w: %w", kind, err)
}

func handshakeFailed(err error) bool {
	_, untrusted := errors.AsType[*tls.CertificateVerificationError](err)
	op, ok := errors.AsType[*net.OpError](err)
	return untrusted || ok && op.Op == "remote error" || errors.Is(err, http.ErrSchemeMismatch)
}

// isAmbiguous reports whether a request may have been applied despite err.
func isAmbiguous(err error) bool {
	return err != nil && !isAny(err, ErrRejected, ErrNotSent, errBusy, errTLS)
}

// isFinal reports whether no retry can help after err.
func isFinal(err error) bool {
	return isAny(err, ErrRejected, errTLS, lock.ErrInvalid, lock.ErrUnsafeServer, lock.ErrClosed, lock.ErrSessionExpired)
}

func isAny(err error, kinds ...error) bool {
	return slices.ContainsFunc(kinds, func(kind error) bool { return errors.Is(err, kind) })
}

// unknown adds lock.ErrUnknownOutcome to err. Nil stays nil.
func unknown(err error) error {
	if err == nil {
		return nil
	}
	return lifecycle.Also(lock.ErrUnknownOutcome, err)
}

// both joins two errors in one line. Either may be nil.
func both(a, b error) error {
	if a == nil || b == nil || errors.Is(b, a) {
		return cmp.Or(b, a)
	}
	return fmt.Errorf("%w; %w", a, b)
}
