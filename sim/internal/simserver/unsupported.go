package simserver

import (
	"fmt"

	"github.com/lockstep-sim/lockstep/sim/ownlock"
)

// Lacks returns the [ownlock.ErrDriver] for something that a lock needs and a simulated product lacks.
func Lacks(product, what string) error {
	return unsupported(fmt.Sprintf("it uses %.80q, which the simulated %s does not have", what, product))
}

// Unreadable returns the [ownlock.ErrDriver] for a connection that begins in another protocol.
func Unreadable(product string, sent []byte) error {
	const format = "it sends %.24q, which the simulated %s does not understand. Is it the right store, and is TLS off?"
	return unsupported(fmt.Sprintf(format, sent, product))
}

type unsupported string

func (u unsupported) Error() string { return "this lock cannot be judged: " + string(u) }

func (unsupported) Unwrap() error { return ownlock.ErrDriver }
