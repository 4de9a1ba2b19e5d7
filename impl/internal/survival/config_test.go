package survival

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
)

// The credentials of a user that no test server has.
const (
	password = "s3cret"
	stranger = "nobody:" + password
)

// offline opens on a port without a server, for mistakes that need no answer.
func offline(t *testing.T, open opener) opener {
	addr := reserve(t)
	return func(ctx context.Context, _ string, p pace) (client, error) { return open(ctx, addr, p) }
}

// refusesMistakes checks that Open, or else the first Acquire, names a mistake instead
// of retrying as in an outage.
func (b backend) refusesMistakes(t *testing.T) {
	g := group{t: t}
	defer g.Wait()
	for want, open := range b.mistakes {
		g.run(want, func(t *testing.T) {
			err := await(t, "an error", begin(func() error {
				c, err := open(t.Context(), strings.Join(b.servers, ","), calm)
				if err == nil {
					defer c.Close()
					_, err = c.Acquire(t.Context(), "misconfigured")
				}
				return err
			}))
			text := fmt.Sprint(err)
			t.Log(text)
			if !strings.Contains(text, want) || strings.Contains(text, "\n") || strings.Contains(text, password) {
				t.Errorf("want one line with %q and without the password", want)
			}
			if errors.Is(err, context.DeadlineExceeded) {
				t.Error("the error came only after a timeout")
			}
		})
	}
}
