package postgres

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// qualify returns table after the schema that the URL names, if any: named, which comes
// from schema=, or the only entry of a search_path. A schema in table itself comes first.
func (c *connector) qualify(ctx context.Context, db *sql.DB, table, named string) (string, error) {
	params := c.hosts[0].RuntimeParams
	path := askedPath(params)
	if strings.Contains(table, ".") || path == "" || named != "" && params["search_path"] == "" {
		return sqlengine.Qualify(named, table), nil
	}
	searched, err := verifyPath(ctx, db, path)
	if err != nil {
		return "", err
	}
	if named == "" {
		if sqlengine.OneSchema.MatchString(path) && len(searched) == 1 { // behind a pooler, the server cannot see that
			named = searched[0]
		}
		return sqlengine.Qualify(named, table), nil
	}

	// Other clients with this URL may lock where the path leads, so no accepted risk lifts this refusal.
	found, err := sqlengine.SchemaOf(ctx, sqlengine.Pool{DB: db}.One, table)
	if err != nil {
		return "", err
	}
	found = cmp.Or(found, named)
	if found != named || path != named && !slices.Contains(searched, named) {
		return "", fmt.Errorf("%w: schema=%s and search_path=%s disagree, so clients may use different tables: write table=%s.%s",
			lock.ErrUnsafeServer, named, path, sqlengine.ShowSchema(found), table)
	}
	return sqlengine.Qualify(named, table), nil
}
