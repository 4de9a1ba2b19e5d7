// Package contract names the optional promises of locktest that all locks of this
// module make. Only tests import it.
package contract

import "github.com/lockstep-sim/lockstep/impl/locktest"

// Full returns c with those promises switched on.
func Full(c locktest.Capabilities) locktest.Capabilities {
	c.ReportsHeld, c.Events, c.FinishesRelease, c.Inspects, c.Closes = true, true, true, true, true
	return c
}
