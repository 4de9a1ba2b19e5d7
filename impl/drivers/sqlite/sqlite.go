// Package sqlite is the lock.Open driver for SQLite: it registers the scheme sqlite, a lock table
// in a file for the processes of one machine. Import it for its side effect.
//
//	sqlite:///absolute/path.db
//	sqlite:path.db
//
// Parameters, besides dial and prefix (see package drivers):
//
//	ttl       length of a lease, 30s
//	renew     whether leases are renewed, true
//	timeout   see sqllock.Config.RequestTimeout
//	table     name of the table
//	create    whether to create a missing table, true; schema means the same
package sqlite

import (
	"context"
	"fmt"
	"net/url"

	"github.com/lockstep-sim/lockstep/impl/drivers/internal/handle"
	"github.com/lockstep-sim/lockstep/impl/drivers/internal/sqlurl"
	"github.com/lockstep-sim/lockstep/impl/embedded/sqlite"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

func init() { handle.Register("sqlite", open) }

func open(ctx context.Context, a lock.Address) (lock.Client, error) {
	path, err := pathOf(a)
	if err != nil {
		return nil, err
	}
	cfg := sqlite.Config{Path: path}
	settings := sqlurl.Parse(a.Params, sqlite.DialectFor(cfg))
	if err := a.Params.Err(); err != nil {
		return nil, err
	}
	db, err := sqlite.Open(ctx, cfg)
	if err != nil {
		return nil, err
	}
	return sqlurl.Open(ctx, db.DB, settings, db.Close)
}

func pathOf(a lock.Address) (string, error) {
	if len(a.Hosts) > 0 {
		return "", fmt.Errorf("%w: SQLite has no host; a file is sqlite:///absolute/path.db or sqlite:path.db", lock.ErrInvalid)
	}
	path, err := url.PathUnescape(a.Name)
	if a.Path != "" {
		path, err = a.Path, nil
	}
	if err != nil || path == "" || path == "/" {
		return "", fmt.Errorf("%w: the URL names no file, as sqlite:///absolute/path.db does", lock.ErrInvalid)
	}
	if path == sqlite.Memory {
		return "", fmt.Errorf("%w: a database in memory is closed to all other clients, so it locks nobody out: name a file, "+
			"or say embedded:sqlite if one client is all there is", lock.ErrInvalid)
	}
	return path, nil
}
