package homegrown

import (
	"context"
	"database/sql"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Schema creates the table of [SQLite].
const Schema = `CREATE TABLE mutexes (id TEXT PRIMARY KEY, holder TEXT NOT NULL, until INTEGER NOT NULL)`

const (
	now    = `CAST(unixepoch('subsec') * 1000 AS INTEGER)`
	upsert = `INSERT INTO mutexes VALUES (?, ?, ` + now + ` + ?) ON CONFLICT (id) DO UPDATE SET holder = excluded.holder`
	expiry = `, until = excluded.until`
	ifFree = ` WHERE holder = excluded.holder OR until <= ` + now
)

// SQLite returns a lock that keeps a row for each held lock.
func SQLite(db *sql.DB, cfg Config) lock.Locker {
	ttl := cfg.TTL.Milliseconds()
	return &locker{cfg, func(key, owner string) claim {
		c := claim{
			take:  change(db, upsert+expiry+ifFree, key, owner, ttl),
			renew: change(db, `UPDATE mutexes SET until = `+now+` + ? WHERE id = ? AND holder = ? AND until > `+now, ttl, key, owner),
			free:  change(db, `DELETE FROM mutexes WHERE id = ? AND holder = ?`, key, owner),
		}
		switch renew := c.renew; cfg.Mistake {
		case TakeOverKeepsExpiry:
			c.take = change(db, upsert+ifFree, key, owner, ttl)
		case RenewalUnchecked:
			c.renew = func(ctx context.Context) (bool, error) {
				_, err := renew(ctx)
				return true, err
			}
		case SelectThenWrite:
			c.take = func(ctx context.Context) (bool, error) {
				var others int
				err := db.QueryRowContext(ctx, `SELECT count(*) FROM mutexes WHERE id = ? AND holder <> ? AND until > `+now, key, owner).Scan(&others)
				if err != nil || others > 0 {
					return false, err
				}
				return change(db, upsert+expiry, key, owner, ttl)(ctx)
			}
		}
		return c
	}}
}

// change returns a request that succeeds if the statement changes a row.
func change(db *sql.DB, statement string, args ...any) request {
	return func(ctx context.Context) (bool, error) {
		r, err := db.ExecContext(ctx, statement, args...)
		if err != nil {
			return false, err
		}
		n, err := r.RowsAffected()
		return n > 0, err
	}
}
