// Package contract lists the optional capabilities of locktest that all locks of this
// module have, and runs its checks side by side. Only tests import it.
package contract

import (
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/locktest"
)

// Full returns c with those capabilities set.
func Full(c locktest.Capabilities) locktest.Capabilities {
	c.ReportsHeld, c.Events, c.FinishesRelease, c.Inspects, c.Closes = true, true, true, true, true
	return c
}

// InParallel is a [locktest.Suite.In] for a backend that runs in real time and keeps
// the keys of each check apart. The check that counts goroutines runs before the others.
func InParallel(t *testing.T, check func(*testing.T)) {
	if !strings.Contains(t.Name(), "/goroutines") {
		t.Parallel()
	}
	check(t)
}
