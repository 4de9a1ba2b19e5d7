package consullock

import (
	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/consullock/internal/engine"
)

// maxLimit keeps the answer to one query small.
const maxLimit = 10_000

// Semaphore grants every key to a limited number of owners at a time. It
// implements lock.Locker, and its leases implement lock.Renewer.
//
// Each permit is a key, "key/0" to "key/limit-1", taken and freed like that of a Mutex,
// so a dead holder's permit returns when its session expires. Tokens grow across all
// permits, but a larger token does not mean that another holder has lost its permit.
// Inspect shows one holder for each permit that is taken, and Free frees one permit.
type Semaphore struct{ locker }

// NewSemaphore returns a semaphore with limit permits for every key, from 1 to
// 10,000. All its users must agree on the limit: one that finds a permit taken
// under another limit gets lock.ErrInvalid. It sends nothing.
func NewSemaphore(client *api.Client, limit int, cfg Config) (*Semaphore, error) {
	if limit < 1 || limit > maxLimit {
		return nil, engine.Invalid("limit %d is not between 1 and %d", limit, maxLimit)
	}
	return newLock[Semaphore](client, limit, cfg)
}
