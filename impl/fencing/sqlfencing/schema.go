package sqlfencing

import (
	"context"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// maxText is the size of a text column on MySQL, in bytes. Elsewhere there is no limit.
const maxText = 255

// textType returns a column type that is compared byte by byte.
func textType(c Conn) string {
	if c.Dialect().Kind() == dialect.KindMySQL {
		return fmt.Sprintf("VARBINARY(%d)", maxText)
	}
	return "TEXT"
}

// checkLength refuses a value that does not fit a column of textType. Without a strict
// sql_mode, MySQL would truncate it and report success.
func checkLength(c Conn, what, value string) error {
	if len(value) > maxText && c.Dialect().Kind() == dialect.KindMySQL {
		return fmt.Errorf("%w: the %s has %d bytes, and at most %d fit", lock.ErrInvalid, what, len(value), maxText)
	}
	return nil
}

func createTable(ctx context.Context, c Conn, table, columns string) error {
	err := sqlengine.Create(ctx, func(ctx context.Context, statement string) error {
		_, err := c.Exec(ctx, statement)
		return err
	}, table, "CREATE TABLE IF NOT EXISTS "+table+" ("+columns+")"+sqlengine.TableOptions(c.Dialect()))
	if err == nil {
		err = sqlengine.RequireInnoDB(ctx, c.Dialect(), c.One, table)
	}
	if err != nil {
		return fmt.Errorf("sqlfencing: %w", err)
	}
	return nil
}
