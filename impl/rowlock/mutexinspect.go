package rowlock

import (
	"context"
	"errors"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

var _ lock.Inspector = (*Mutex)(nil)

// holderOfRow finds the holder on PostgreSQL, which writes the id of the locking
// transaction into the row's xmax.
const holderOfRow = " FROM {table} r JOIN pg_stat_activity a ON a.backend_xid = r.xmax WHERE r.name = ?"

// Inspect implements lock.Inspector. On PostgreSQL the holder's ID is its
// transaction id. MySQL and MariaDB show only whether the row is locked; to find
// out, Inspect briefly locks a free row. Waiters are not listed.
func (m *Mutex) Inspect(ctx context.Context, key string) (state lock.State, err error) {
	err = m.locker.Operate(ctx, "inspect", key, func(ctx context.Context) (err error) {
		if state.Holders, err = m.holders(ctx, key); errors.Is(err, ErrNoRow) {
			return nil
		}
		return err
	})
	return state, err
}

func (m *Mutex) holders(ctx context.Context, key string) ([]lock.Holder, error) {
	if m.db.Dialect().Kind() == dialect.KindMySQL {
		// NOWAIT is ambiguous: MariaDB gives the same error for a locked table.
		query := inTable(m.table.SQL(), "SELECT 1 FROM {table} WHERE name = ?")
		if err := m.db.One(ctx, query, []any{key}, new(int)); err != nil {
			return nil, err
		}
		err := m.db.InTx(ctx, SkipLocked(), func(ctx context.Context, tx *Tx) error {
			return tx.One(ctx, query+" {lock}", []any{key}, new(int))
		})
		if errors.Is(err, ErrNoRow) {
			return []lock.Holder{{Detail: "a transaction in information_schema.INNODB_TRX"}}, nil
		}
		return nil, err
	}
	var h lock.Holder
	query := inTable(m.table.SQL(), "SELECT r.xmax::text, 'backend ' || a.pid"+holderOfRow)
	if err := m.db.One(ctx, query, []any{key}, &h.ID, &h.Detail); err != nil {
		return nil, err
	}
	return []lock.Holder{h}, nil
}

// Free implements lock.Inspector. It ends the holder's connection, which also
// undoes its [InLease] writes, and needs the holder's role or pg_signal_backend.
// On MySQL and MariaDB it returns errors.ErrUnsupported.
func (m *Mutex) Free(ctx context.Context, key string, h lock.Holder) error {
	return m.locker.Operate(ctx, "free", key, func(ctx context.Context) error {
		if m.db.Dialect().Kind() == dialect.KindMySQL {
			return fmt.Errorf("%w: find the holder in information_schema.INNODB_TRX and KILL its connection", errors.ErrUnsupported)
		}
		query := inTable(m.table.SQL(), "SELECT pg_terminate_backend(a.pid)"+holderOfRow+" AND r.xmax::text = ?")
		return m.locker.Evict(ctx, func(ctx context.Context) (bool, error) {
			n, err := m.db.Exec(ctx, query, key, h.ID)
			return n > 0, err
		})
	})
}
