package sqlfencing

import (
	"context"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
)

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
