package postgres

import (
	"cmp"
	"context"
	"database/sql"
	"encoding/json"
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

// verifyPath returns the schemas that a session searches, and refuses it if they are not those of path.
// It sets the path for one statement only, since a pooler passes the session on.
func verifyPath(ctx context.Context, db *sql.DB, path string) (schemas []string, err error) {
	const query = "SELECT to_json(current_schemas(false))::text, set_config('search_path', $1, true), " +
		"to_json(current_schemas(false))::text"
	var searched, asked string
	if err := db.QueryRowContext(ctx, query, path).Scan(&searched, new(string), &asked); err != nil {
		return nil, err
	}
	if searched != asked {
		return nil, fmt.Errorf("%w: a pooler has dropped search_path=%s, and the session searches %s: write schema=NAME instead; "+
			"if clients with this URL have a table there already, %s", lock.ErrUnsafeServer, path, searched, sqlengine.MergingAdvice)
	}
	err = json.Unmarshal([]byte(searched), &schemas)
	return schemas, err
}
