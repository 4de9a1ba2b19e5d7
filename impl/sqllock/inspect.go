package sqllock

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Inspect implements lock.Inspector. The table does not know who waits.
func (m *Mutex) Inspect(ctx context.Context, key string) (lock.State, error) {
	return m.admin.Inspect(ctx, key)
}

// Free implements lock.Inspector. It keeps the row, which counts the fencing
// tokens; deleting the row by hand would restart them.
func (m *Mutex) Free(ctx context.Context, key string, h lock.Holder) error {
	return m.engine.ReleaseAs(ctx, key, h.ID)
}
