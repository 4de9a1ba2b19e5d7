package antipattern

import (
	"context"
	"database/sql"
	"time"

	"github.com/lockstep-sim/lockstep/impl/sqllock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/internal/table"
)

// TwoStepCleanUp selects the expired rows and then deletes them by name. It also deletes
// a row that was taken over in between, and the new owner does not notice until its next
// renewal.
type TwoStepCleanUp struct{ protocol table.Protocol }

// NewTwoStepCleanUp returns a TwoStepCleanUp, with the errors of sqllock.New.
func NewTwoStepCleanUp(db *sql.DB, cfg sqllock.Config) (*TwoStepCleanUp, error) {
	p, err := table.NewProtocol(db, table.Config(cfg))
	if err != nil {
		return nil, err
	}
	return &TwoStepCleanUp{p}, nil
}

// CleanUp deletes the rows that have been expired for longer than idle, and
// returns their number.
func (j *TwoStepCleanUp) CleanUp(ctx context.Context, idle time.Duration) (deleted int64, err error) {
	names, err := j.expired(ctx, idle)
	for _, name := range names {
		if err != nil {
			break
		}
		var n int64
		n, err = j.protocol.Exec(j.protocol.Rewrite("DELETE FROM {table} WHERE name = ?"), name)(ctx)
		deleted += n
	}
	return deleted, err
}

func (j *TwoStepCleanUp) expired(ctx context.Context, idle time.Duration) (names []string, err error) {
	rows, err := j.protocol.Pool.DB.QueryContext(ctx,
		j.protocol.Rewrite("SELECT name FROM {table} WHERE expires_ms < {now} - ?"), idle.Milliseconds())
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	for rows.Next() {
		var name string
		if err := rows.Scan(&name); err != nil {
			return nil, err
		}
		names = append(names, name)
	}
	return names, rows.Err()
}
