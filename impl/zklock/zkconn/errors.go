package zkconn

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/go-zookeeper/zk"
)

// answers maps the errors of go-zookeeper that prove that a request changed nothing.
var answers = map[error]error{
	zk.ErrNoNode:                  ErrNoNode,
	zk.ErrNodeExists:              ErrNodeExists,
	zk.ErrNotEmpty:                ErrNotEmpty,
	zk.ErrSessionExpired:          ErrSessionExpired,
	zk.ErrAPIError:                ErrRefused,
	zk.ErrNoAuth:                  ErrRefused,
	zk.ErrBadVersion:              ErrRefused,
	zk.ErrNoChildrenForEphemerals: ErrRefused,
	zk.ErrInvalidACL:              ErrRefused,
	zk.ErrInvalidPath:             ErrRefused,
	zk.ErrAuthFailed:              ErrRefused,
	zk.ErrBadArguments:            ErrRefused,
}

// unknownAnswer precedes the code of an error that go-zookeeper has no value for.
const unknownAnswer = "unknown error: "

// codes maps such codes (KeeperException.Code in ZooKeeper's source). Any other one is
// ErrServerFailure: FinalRequestProcessor, for example, can send -5 after applying a write.
var codes = map[string]error{
	"-4":   ErrDisconnected, // ConnectionLoss
	"-7":   ErrDisconnected, // OperationTimeout
	"-122": ErrDisconnected, // RequestTimeout
	"-6":   fmt.Errorf("%w: not implemented", ErrRefused),
	"-120": fmt.Errorf("%w: a lock needs a global session; set localSessionsUpgradingEnabled=true on the servers", ErrRefused),
	"-124": fmt.Errorf("%w: the server requires authentication", ErrRefused),
	"-119": fmt.Errorf("%w: the server is read-only", ErrBusy),
	"-125": fmt.Errorf("%w: a quota is exceeded", ErrBusy),
	"-127": fmt.Errorf("%w: the server throttles requests", ErrBusy),
}

// translate turns an error of the client into one of this package.
func (c *Client) translate(op, path string, err error) error {
	switch err {
	case nil:
		return nil
	case context.Canceled, context.DeadlineExceeded: // call has returned early
		return fmt.Errorf("%s %s: %w", op, path, err)
	}
	return fmt.Errorf("%s %s: %w: %w", op, path, c.kind(err), err)
}

func (c *Client) kind(err error) error {
	for answer, ours := range answers {
		if errors.Is(err, answer) {
			return ours
		}
	}
	code, isAnswer := strings.CutPrefix(err.Error(), unknownAnswer)
	switch {
	case c.isClosed():
		return ErrClosed
	case errors.Is(err, zk.ErrNoServer):
		return ErrNoServer
	case isAnswer:
		return cmp.Or(codes[code], ErrServerFailure)
	}
	return ErrDisconnected
}
