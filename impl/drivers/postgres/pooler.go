package postgres

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"regexp"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

var (
	// pathOption matches search_path in the parameter options, where a backslash escapes a space.
	pathOption = regexp.MustCompile(`(?i)(?:-c\s*|--)search[_-]path=((?:\\.|\S)*)`)
	escaped    = regexp.MustCompile(`\\(.)`)
)

// askedPath returns the search_path that a login asks for, or "".
func askedPath(params map[string]string) (path string) {
	for _, option := range pathOption.FindAllStringSubmatch(params["options"], -1) { // the last one counts
		path = escaped.ReplaceAllString(option[1], "$1")
	}
	return cmp.Or(params["search_path"], path)
}

// verifyPath refuses a session whose schemas are not those of path. It sets the path for one
// statement only, since a pooler passes the session on.
func verifyPath(ctx context.Context, db *sql.DB, path string) error {
	if path == "" {
		return nil
	}
	const query = "SELECT current_schemas(false)::text, set_config('search_path', $1, true), current_schemas(false)::text"
	var searched, asked string
	err := db.QueryRowContext(ctx, query, path).Scan(&searched, new(string), &asked)
	if err != nil || searched == asked {
		return err
	}
	return fmt.Errorf("%w: a pooler has dropped search_path=%s, and the session searches %s: write schema=NAME instead; "+
		"clients with this URL may have a table there already: %s", lock.ErrUnsafeServer, path, searched, sqlengine.TwoTablesAdvice)
}
