package likes

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// requestTable stores the idempotency keys.
const requestTable = "like_requests"

// idColumn numbers the likes.
var idColumn = map[dialect.Kind]string{
	dialect.KindSQLite:   "id INTEGER PRIMARY KEY",
	dialect.KindPostgres: "id BIGSERIAL PRIMARY KEY",
	dialect.KindMySQL:    "id BIGINT AUTO_INCREMENT PRIMARY KEY",
}

// CreateSchema creates the tables if they are missing.
func (s *Service) CreateSchema(ctx context.Context) error {
	columns := idColumn[s.db.Dialect().Kind()] + ", post BIGINT NOT NULL, person {name} NOT NULL, times BIGINT NOT NULL"
	if s.defence == Unique {
		columns += ", UNIQUE (post, person)"
	}
	schema := sqlengine.Schema{Package: "likes", Dialect: s.db.Dialect(), Read: s.db.One, Exec: s.db.Exec}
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
