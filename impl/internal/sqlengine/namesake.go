package sqlengine

import (
	"context"
	"fmt"
	"regexp"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// TwoTablesAdvice is appended to the errors about two tables of the same name.
const TwoTablesAdvice = `if the clients must share their locks, see "Merging two lock tables" in lockstep's ` +
	"docs/production.md; if both tables are meant, name yours"

// namesakeAdvice returns the advice for a client of the schema own that has found its table in other schemas.
// It never sends a client away from an existing table, where other processes may hold locks.
func namesakeAdvice(own namespace, others []string, table string) string {
	if own.HasTable {
		return fmt.Sprintf("%s, as in table=%s.%s", TwoTablesAdvice, showSchema(own.Name), table)
	}
	schema := "SCHEMA"
	if len(others) == 1 {
		schema = showSchema(others[0])
	}
	return fmt.Sprintf("to share them, write table=%s.%s in the URL, or that name in Config.Table; "+
		"only a new, separate application should take a table of another name", schema, table)
}

// CheckNamed returns lock.ErrUnsafeServer if a client that names a schema does not share its locks
// with the same client without that name. A user who may not read the catalogue passes.
func (s Schema) CheckNamed(ctx context.Context, named string) error {
	all, err := s.namespaces(ctx)
	if NoCatalogue(err) {
		return nil
	}
	own := slicex.Find(all, func(n namespace) bool { return n.Name == named })
	other := slicex.Find(all, func(n namespace) bool { return n.Visible && n.Name != named })
	if other.Name == "" {
		return err
	}
	return fmt.Errorf("%w: clients without schema=%s lock in %s.%s, and do not share these locks: %s",
		lock.ErrUnsafeServer, named, showSchema(other.Name), s.Tables[0],
		namesakeAdvice(own, []string{other.Name}, s.Tables[0]))
}

// oneSchema matches a search_path with a single entry, other than $user.
var oneSchema = regexp.MustCompile(`^([^",$]+|("[^"$]*")+)$`)

// asksForOneSchema reports whether the login has set a search_path of one schema, which names an existing
// table as clearly as its qualified name. A role's path does not count, since two roles can disagree.
func (s Schema) asksForOneSchema(ctx context.Context) (bool, error) {
	if s.AskedPath != "" {
		return oneSchema.MatchString(s.AskedPath), nil
	}
	const query = "SELECT COALESCE(max(setting), '') FROM pg_settings WHERE name = 'search_path' AND source = 'client'"
	var path string
	if err := s.Read(ctx, query, nil, &path); err != nil && !NoCatalogue(err) {
		return false, err
	}
	return oneSchema.MatchString(path), nil
}
