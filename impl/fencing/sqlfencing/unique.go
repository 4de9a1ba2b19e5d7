package sqlfencing

import (
	"context"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// InsertOnce runs an INSERT of one row, with ? for its arguments, and reports false if a
// unique index already has the row. That is not an error, so the transaction can
// continue, even on PostgreSQL.
//
// A unique index, such as on (post, user), needs no lock, cannot expire, and applies to
// every writer.
func InsertOnce(ctx context.Context, c Conn, insert string, args ...any) (inserted bool, err error) {
	mysql := c.Dialect().Kind() == dialect.KindMySQL
	if !mysql {
		insert += "\nON CONFLICT DO NOTHING" // the line break ends a comment in insert
	}
	changed, err := c.Exec(ctx, insert, args...) // INSERT, unless a unique index refuses the row
	// MySQL's INSERT IGNORE would swallow other errors as well, and its
	// transaction survives the error of a duplicate.
	if mysql && c.Dialect().Class(err) == dialect.Duplicate {
		return false, nil
	}
	if err != nil {
		return false, fmt.Errorf("sqlfencing: insert once: %w", err)
	}
	return changed > 0, nil
}
