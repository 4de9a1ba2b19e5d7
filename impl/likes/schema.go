package likes

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// requestTable stores the idempotency keys.
const requestTable = "like_requests"

// likesColumns defines the table of likes, without the unique index.
var likesColumns = map[dialect.Kind]string{
	dialect.KindSQLite:   "id INTEGER PRIMARY KEY, post INTEGER NOT NULL, person TEXT NOT NULL, times INTEGER NOT NULL",
	dialect.KindPostgres: "id BIGSERIAL PRIMARY KEY, post BIGINT NOT NULL, person TEXT NOT NULL, times BIGINT NOT NULL",
	dialect.KindMySQL: "id BIGINT AUTO_INCREMENT PRIMARY KEY, post BIGINT NOT NULL, " +
		"person VARBINARY(255) NOT NULL, times BIGINT NOT NULL",
}

// CreateSchema creates the tables if they are missing.
func (s *Service) CreateSchema(ctx context.Context) error {
	columns := likesColumns[s.db.Dialect().Kind()]
	if s.defence == Unique {
		columns += ", UNIQUE (post, person)"
	}
	schema := sqlengine.Schema{Dialect: s.db.Dialect(), Read: s.db.One, Exec: s.db.Exec}
	if err := schema.With("likes", columns).Create(ctx); err != nil {
		return err
	}
	if s.defence == Idempotency {
		return s.requests.CreateSchema(ctx)
	}
	return nil
}

// Prepare inserts the row that [Conditional] needs, as a real service would at sign-up.
// With other defences it does nothing.
func (s *Service) Prepare(ctx context.Context, post int64, person string) error {
	if s.defence != Conditional {
		return nil
	}
	_, err := s.db.Exec(ctx, "INSERT INTO likes (post, person, times) VALUES (?, ?, 0)", post, person)
	return err
}
