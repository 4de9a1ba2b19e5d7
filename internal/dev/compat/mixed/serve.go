// Package mixed is a lock client driven by lines of text. Its tests compile it
// against each released and the current source and let the versions share a store,
// so it may use only the API of the oldest release.
package mixed

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Serve opens a lock of the given kind, writes "ready", and answers each line of in
// with one line. Any failure is answered with "error" and its text.
//
//	acquire KEY [OWNER]   "held TOKEN"; the token is 0 if the lock has none
//	try KEY [OWNER]       the same, or "refused"
//	release               "released"; ends the most recent lease
func Serve(ctx context.Context, kind, address string, in io.Reader, out io.Writer) {
	var c client
	defer c.close()
	locker, err := c.open(ctx, kind, address)
	fmt.Fprintln(out, answer("ready", err))
	for lines := bufio.NewScanner(in); err == nil && lines.Scan(); {
		fmt.Fprintln(out, answer(c.execute(ctx, locker, lines.Text())))
	}
}

func answer(text string, err error) string {
	if err != nil {
		return fmt.Sprintf("error %q", err)
	}
	return text
}

type client struct {
	leases  []lock.Lease
	closers []func() error
}

func (c *client) execute(ctx context.Context, locker lock.Locker, line string) (string, error) {
	verb, args, _ := strings.Cut(line, " ")
	key, owner, _ := strings.Cut(args, " ")
	var opts []lock.Option
	if owner != "" {
		opts = append(opts, lock.WithOwner(owner))
	}
	switch last := len(c.leases) - 1; {
	case verb == "acquire":
		return c.keep(locker.Acquire(ctx, key, opts...))
	case verb == "try":
		return c.keep(locker.TryAcquire(ctx, key, opts...))
	case verb == "release" && last >= 0:
		lease := c.leases[last]
		c.leases = c.leases[:last]
		return "released", lease.Release(ctx)
	}
	return "", fmt.Errorf("cannot execute %q", line)
}

func (c *client) keep(lease lock.Lease, err error) (string, error) {
	if errors.Is(err, lock.ErrNotAcquired) {
		return "refused", nil
	}
	if err != nil {
		return "", err
	}
	c.leases = append(c.leases, lease)
	token, _ := lease.Token()
	return fmt.Sprintf("held %d", token), nil
}

// close ignores errors because nobody reads answers any more.
func (c *client) close() {
	for _, lease := range c.leases {
		_ = lease.Release(context.Background())
	}
	for _, closer := range slices.Backward(c.closers) {
		_ = closer()
	}
}
