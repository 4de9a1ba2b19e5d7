package sqlfencing

import (
	"context"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Resource is fencing.Resource in SQL: a table of named numbers, guarded by a [Fence].
type Resource struct {
	conn  Conn
	fence Fence
}

// NewResource returns a Resource in table. The name is not escaped, so it must not come
// from untrusted input.
func NewResource(conn Conn, table string) *Resource {
	return &Resource{conn, Fence{Table: table, Key: "name", Token: "token"}}
}

// CreateSchema creates the table if it is missing. On MySQL an existing table that
// is not InnoDB is lock.ErrInvalid. On PostgreSQL such a table in another schema is lock.ErrUnsafeServer,
// unless the table's name contains its schema, or the dsn's search_path is one schema.
func (r *Resource) CreateSchema(ctx context.Context) error {
	return createTable(ctx, r.conn, r.fence.Table,
		"name {name} NOT NULL PRIMARY KEY, value BIGINT NOT NULL, token BIGINT NOT NULL")
}

// Create inserts the named number, unless it exists. On MySQL a name of more
// than 255 bytes is lock.ErrInvalid.
func (r *Resource) Create(ctx context.Context, name string, value int64) error {
	if err := sqlengine.CheckLength(r.conn.Dialect(), "name", name); err != nil {
		return fmt.Errorf("sqlfencing: create %.40q…: %w", name, err)
	}
	_, err := InsertOnce(ctx, r.conn, "INSERT INTO "+r.fence.Table+" (name, value, token) VALUES (?, ?, 0)", name, value)
	return err
}

// Read returns the number, or [ErrNoRow]. Under a lease with a token it returns lock.ErrInvalid,
// because it cannot know whether that lock guards the number. Call [Resource.Raise] if it does and
// you will write what you compute from the number, and otherwise [Resource.Peek].
func (r *Resource) Read(ctx context.Context, name string) (value int64, err error) {
	for _, lease := range lock.LeasesFrom(ctx) {
		if _, ok := lease.Token(); ok {
			return 0, fmt.Errorf("sqlfencing: read %q: %w: the context holds %q; "+
				"call Raise with the token of the number's lock before a write, or else Peek", name, lock.ErrInvalid, lease.Key())
		}
	}
	return r.Peek(ctx, name)
}

// Raise shuts out the holders before token, and returns the number. Its errors are those of [Fence.Update].
func (r *Resource) Raise(ctx context.Context, name string, token lock.Token) (value int64, err error) {
	if err := r.fence.Raise(ctx, r.conn, name, token); err != nil {
		return 0, err
	}
	return r.Peek(ctx, name)
}

// Peek returns the number, or [ErrNoRow], and leaves the fence alone. Use it for a number that
// you will not write back, as under a read lock.
func (r *Resource) Peek(ctx context.Context, name string) (value int64, err error) {
	err = r.conn.One(ctx, "SELECT value FROM "+r.fence.Table+" WHERE name = ?", []any{name}, &value)
	return value, lifecycle.Wrapf(err, "sqlfencing: read %q", name)
}

// Seen returns the largest token that was accepted for name, 0 before the first.
func (r *Resource) Seen(ctx context.Context, name string) (lock.Token, error) {
	return r.fence.Seen(ctx, r.conn, name)
}

// Write sets the number. Its errors are those of [Fence.Update].
func (r *Resource) Write(ctx context.Context, name string, value int64, token lock.Token) error {
	return r.fence.Update(ctx, r.conn, name, token, "value = ?", value)
}

// Add adds to the number. Its errors are those of [Fence.Update].
func (r *Resource) Add(ctx context.Context, name string, delta int64, token lock.Token) error {
	return r.fence.Update(ctx, r.conn, name, token, "value = value + ?", delta)
}
