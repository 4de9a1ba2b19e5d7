package sqlfencing

import (
	"context"
	"errors"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/fencing"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// ErrNoRow means that the row to be written does not exist.
var ErrNoRow = rowlock.ErrNoRow

// ErrNoToken means that the context has no lease, or that its lock gives no fencing tokens.
var ErrNoToken = errors.New("no fencing token in the context: pass the context of lock.Do, " +
	"and use a lock with tokens (on Redis, set fencing=true in the URL, or Config.Fencing)")

// Fence guards the rows of the caller's table, which needs a column for the largest token
// that has written each row.
type Fence struct {
	// Table, Key and Token name the table, its key column, and the token column, a BIGINT
	// NOT NULL. They are not escaped, so they must not come from untrusted input.
	Table, Key, Token string
}

// Update runs "UPDATE … SET set" on the row with that key and stores token, unless the
// row has a larger token. One statement does both the check and the write. set uses ? for
// its arguments, as in "balance = balance - ?".
//
// A refused update changes nothing and returns a *fencing.StaleError, which is
// fencing.ErrStale. A missing row is [ErrNoRow].
//
// Above READ COMMITTED, PostgreSQL refuses to update a row that has changed since
// the transaction's snapshot, and does not show its token; so does MariaDB with
// innodb_snapshot_isolation. That error has the class dialect.Retry. Running the
// transaction again, as rowlock.DB.InTx does, gives ErrStale if the token is stale.
func (f Fence) Update(ctx context.Context, c Conn, key any, token lock.Token, set string, args ...any) error {
	args = append(append([]any{}, args...), int64(token), key, int64(token))
	changed, err := c.Exec(ctx, "UPDATE "+f.Table+" SET "+set+", "+f.Token+" = ? "+
		"WHERE "+f.Key+" = ? AND "+f.Token+" <= ?", args...)
	if err == nil && changed == 0 {
		err = f.explainUnchanged(ctx, c, key, token)
	}
	if err != nil {
		return fmt.Errorf("sqlfencing: update %s %v: %w", f.Table, key, err)
	}
	return nil
}

// UpdateHeld is [Fence.Update] with the token of the innermost lease in ctx, which comes
// from lock.Do, lock.DoTx or lock.Guard. Without a token it returns [ErrNoToken].
//
// Use [Fence.UpdateUnder] in code that may run under several locks. Tokens of different
// locks are unrelated, and a larger one from another lock shuts out the row's own holders.
func (f Fence) UpdateHeld(ctx context.Context, c Conn, key any, set string, args ...any) error {
	token, ok := lock.TokenFrom(ctx)
	if !ok {
		return fmt.Errorf("sqlfencing: update %s %v: %w", f.Table, key, ErrNoToken)
	}
	return f.Update(ctx, c, key, token, set, args...)
}

// UpdateUnder is [Fence.Update] with the token of the lock named lockKey, which may be
// any of the locks that ctx holds. It returns [ErrNoToken] if ctx has no lease of that
// lock, or if the lock gives no tokens.
func (f Fence) UpdateUnder(ctx context.Context, c Conn, lockKey string, key any, set string, args ...any) error {
	if lease, ok := lock.LeaseFor(ctx, lockKey); ok {
		if token, ok := lease.Token(); ok {
			return f.Update(ctx, c, key, token, set, args...)
		}
	}
	return fmt.Errorf("sqlfencing: update %s %v: lock %q: %w", f.Table, key, lockKey, ErrNoToken)
}

// explainUnchanged returns the reason why an update changed no row.
func (f Fence) explainUnchanged(ctx context.Context, c Conn, key any, token lock.Token) error {
	mysql := c.Dialect().Kind() == dialect.KindMySQL
	locking := ""
	if mysql {
		locking = " FOR UPDATE" // the update saw the latest row; a plain SELECT sees the snapshot
	}
	seen, err := f.read(ctx, c, key, locking)
	switch {
	case err != nil:
		return err
	case seen > token:
		return &fencing.StaleError{Name: fmt.Sprint(key), Token: token, Seen: seen}
	case seen == token && mysql:
		return nil // MySQL does not count a row that already had the new values
	}
	return ErrNoRow // it was inserted after the update
}

// Seen returns the largest token that the row has been written with. Inside a
// transaction the answer may be as old as its snapshot.
func (f Fence) Seen(ctx context.Context, c Conn, key any) (token lock.Token, err error) {
	return f.read(ctx, c, key, "")
}

func (f Fence) read(ctx context.Context, c Conn, key any, locking string) (token lock.Token, err error) {
	err = c.One(ctx, "SELECT "+f.Token+" FROM "+f.Table+" WHERE "+f.Key+" = ?"+locking, []any{key}, &token)
	if err != nil && !errors.Is(err, ErrNoRow) {
		err = fmt.Errorf("read token: %w", err)
	}
	return token, err
}
