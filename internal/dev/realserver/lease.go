package realserver

import (
	"context"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

// TTL is for a lease that a test must keep alive and also wait out, on a server whose clock it cannot
// move. With [PatientClock], such a lease survives a stall of two seconds.
const TTL = 3 * time.Second

// PatientClock returns the real clock, except that every request may take at least 30 s. A lock
// would otherwise give up after a third of its TTL, which a busy machine can exceed.
func PatientClock() clock.Clock { return patientClock{clock.Real()} }

type patientClock struct{ clock.Clock }

func (c patientClock) WithTimeout(ctx context.Context, d time.Duration) (context.Context, context.CancelFunc) {
	const shortest = 30 * time.Second
	return c.Clock.WithTimeout(ctx, max(d, shortest))
}
