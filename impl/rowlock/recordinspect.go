package rowlock

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Inspect implements lock.Inspector. An owner that has re-entered is one holder.
// The table does not know who waits.
func (r *Record) Inspect(ctx context.Context, key string) (lock.State, error) {
	return r.admin.Inspect(ctx, key)
}

// Free implements lock.Inspector. It ends all holds of the owner and keeps the
// row, which counts the fencing tokens; deleting the row by hand would restart them.
func (r *Record) Free(ctx context.Context, key string, h lock.Holder) error {
	return r.admin.Release(ctx, eviction{r.protocol, h.Token}, key, h.ID)
}

// eviction releases every hold of a grant. It compares the token too, because a
// named owner may have released the lock and taken it again.
type eviction struct {
	recordProtocol
	token lock.Token
}

// Release implements sqlengine.Protocol.
func (p eviction) Release(ctx context.Context, c sqlengine.Claim) (bool, error) {
	return p.release(ctx, c, func(ctx context.Context, tx *Tx, r record) (bool, error) {
		if r.token != p.token {
			return false, nil
		}
		return true, p.dropHolds(ctx, tx, c.Key)
	})
}
