package sqlengine

import (
	"context"
	"fmt"
	"regexp"
	"strings"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// Two lock tables of one name in a PostgreSQL database belong either to two applications, or to
// one whose clients do not exclude each other. Only the user knows which. Naming the schema of a new
// table says that it is meant to be separate, and a comment on the table keeps that decision.
const separateMark = "deliberately separate"

// createMarked creates and marks a table in one step, and leaves an existing table alone. If another
// session has just created it, the block ends before the comment.
const createMarked = `DO $lockstep$ BEGIN IF to_regclass('%s') IS NULL THEN %s;
%s;
END IF; EXCEPTION WHEN duplicate_table THEN END $lockstep$`

// MarkIfNew returns create, the CREATE TABLE IF NOT EXISTS of a lock table. If the table's name
// has a PostgreSQL schema, the statement also marks the table that it creates.
func MarkIfNew(d dialect.Dialect, table, create string) string {
	if d.Kind() != dialect.KindPostgres || dependsOnPath(d, table) {
		return create
	}
	create = strings.Replace(create, "IF NOT EXISTS ", "", 1)
	return fmt.Sprintf(createMarked, strings.ReplaceAll(table, "'", "''"), create, markStatement(table))
}

func markStatement(table string) string {
	return "COMMENT ON TABLE " + table + " IS '" + separateMark + "'"
}

// separate reports whether a client of the table in own may ignore the one in other.
func separate(own, other namespace) bool {
	if other.Writable { // a client without a table has probably forgotten to name this one
		return other.Marked && own.HasTable
	}
	return other.Marked || own.Marked // a neighbour may create an unmarked table beside a marked one
}

// TwoTablesAdvice is appended to the errors about two tables of the same name.
const TwoTablesAdvice = `if the clients must share their locks, see "Merging two lock tables" in lockstep's ` +
	"docs/production.md; if both tables are meant, name yours"

// namesakeAdvice is [TwoTablesAdvice], followed by the statement that marks the other table if that would help.
func namesakeAdvice(own, other namespace, table string) string {
	advice := TwoTablesAdvice + ", as in table=SCHEMA." + table
	other.Marked = true
	if !separate(own, other) {
		return advice
	}
	if !other.Visible || !other.Personal { // otherwise the schema is named like the user, which errors hide
		table = Location{Schema: other.Name}.Qualify(table)
	}
	return advice + ", or let the other table's owner run " + markStatement(table)
}

// CheckNamed returns lock.ErrUnsafeServer if a client that names a schema does not share its locks
// with the same client without that name. A user who may not read the catalogue passes.
func (s Schema) CheckNamed(ctx context.Context, named string) error {
	all, err := s.namespaces(ctx)
	if NoCatalogue(err) {
		return nil
	}
	own := slicex.Find(all, func(n namespace) bool { return n.Name == named })
	own.Marked = own.Marked || !own.HasTable // it will be created with the mark
	other := slicex.Find(all, func(n namespace) bool { return n.Visible && n.Name != named })
	if other.Name == "" || separate(own, other) {
		return err
	}
	return fmt.Errorf("%w: clients without schema=%s lock in %s.%s, and do not share these locks: %s",
		lock.ErrUnsafeServer, named, showSchema(other.Name), s.Tables[0], namesakeAdvice(own, other, s.Tables[0]))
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
