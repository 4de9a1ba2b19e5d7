package sqlfencing

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
)

func createTable(ctx context.Context, c Conn, table, columns string) error {
	s := sqlengine.Schema{Package: "sqlfencing", Dialect: c.Dialect(), Read: c.One, Exec: c.Exec}
	return s.With(table, columns).Create(ctx)
}
