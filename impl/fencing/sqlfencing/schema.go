package sqlfencing

import (
	"context"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
)

func createTable(ctx context.Context, c Conn, table, columns string) error {
	s := sqlengine.Schema{Dialect: c.Dialect(), Read: c.One, Exec: c.Exec}
	if err := s.With(table, columns).Create(ctx); err != nil {
		return fmt.Errorf("sqlfencing: %w", err)
	}
	return nil
}
