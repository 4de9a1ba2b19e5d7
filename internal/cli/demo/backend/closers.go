package backend

import (
	"slices"
)

// closers are functions to be called at the end, the latest first.
type closers []func() error

func (c *closers) add(f func() error) { *c = append(*c, f) }

// run calls and forgets all closers. It returns only the first error, because the others
// usually have the same cause.
func (c *closers) run() error {
	var first error
	for _, f := range slices.Backward(*c) {
		if err := f(); first == nil {
			first = err
		}
	}
	*c = nil
	return first
}
