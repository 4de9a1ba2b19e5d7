package cli

import (
	"testing"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk"
)

func TestLocks_prompt(t *testing.T) {
	for name, tt := range map[string]struct {
		typed   string
		changes bool
		status  int
	}{
		"yes":            {"y\n", false, statusOK},
		"ctrl-C":         {"y\x03", false, statusInterrupted},
		"ctrl-D":         {"\x04", false, statusDiffers},
		"holder changes": {"y\n", true, statusDiffers},
	} {
		t.Run(name, func(t *testing.T) {
			s, err := zk.Listen(zk.Options{})
			closeAfter(t, s, err)
			url := "zk://" + s.Addr()
			lease := holdOrder(t, url)
			c := onConsole(t, child(t, "locks", url, "order:1", "--free"))
			c.wait(lease.Owner())
			c.wait("[y/N] ")
			if tt.changes {
				if err := lease.Release(t.Context()); err != nil {
					t.Fatal(err)
				}
				lease = holdOrder(t, url)
			}
			c.write(tt.typed)
			out, status := c.end()
			if freed := lease.Release(t.Context()) != nil; status != tt.status || freed != (status == statusOK) {
				t.Errorf("status %d, freed: %v, wrote %q", status, freed, out)
			}
		})
	}
}
