package consul

import (
	"errors"
	"fmt"
)

// ErrBadOp means that an operation can never succeed: an unknown
// verb, no key, or a session that does not exist.
var ErrBadOp = errors.New("invalid operation")

// ErrBadSession means that a session cannot be created as requested.
var ErrBadSession = errors.New("invalid session request")

// errRefused marks a valid operation whose condition did not hold.
var errRefused = errors.New("refused")

// failure matches its kind in errors.Is without adding it to the text. Clients
// recognize failures by their text, so it must equal the real server's.
type failure struct {
	kind error
	text string
}

func (f failure) Error() string { return f.text }
func (f failure) Unwrap() error { return f.kind }

func refused(format string, args ...any) error {
	return failure{errRefused, fmt.Sprintf(format, args...)}
}

func badOp(format string, args ...any) error {
	return failure{ErrBadOp, fmt.Sprintf(format, args...)}
}

func badSession(format string, args ...any) error {
	return failure{ErrBadSession, fmt.Sprintf(format, args...)}
}
