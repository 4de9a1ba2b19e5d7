package sqlengine

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"strings"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// withoutSchema matches a table name, quoted or not, that has no schema.
var withoutSchema = regexp.MustCompile(`^([^".]+|("[^"]*")+)$`)

// dependsOnPath reports whether PostgreSQL's search_path decides which table a name means.
func dependsOnPath(d dialect.Dialect, table string) bool {
	return d.Kind() == dialect.KindPostgres && withoutSchema.MatchString(table)
}

// unqualified removes the schema from a name that [TableName] has checked.
func unqualified(table string) string {
	if withoutSchema.MatchString(table) {
		return table
	}
	return table[strings.LastIndex(table, ".")+1:]
}

// Qualify returns table after a quoted schema of PostgreSQL, unless schema is empty or the name has one.
func Qualify(schema, table string) string {
	if schema == "" || !withoutSchema.MatchString(table) {
		return table
	}
	return quote(schema) + "." + table
}

// name returns the first table's name, with its schema if that is known.
func (s Schema) name() string { return Qualify(s.in, s.Tables[0]) }

// followsPath reports whether the search_path decides which table is meant.
func (s Schema) followsPath() bool { return dependsOnPath(s.Dialect, s.name()) }

// A place is the schema in which a session finds a table, or else would create it.
type place struct {
	namespace          // its Name is empty if there is none, or if only a hidden catalogue knows it
	rivals    []string // the other schemas with a namesake
	hidden    error    // why the user cannot look for rivals, or nil
	separate  bool     // the caller wants this table, whatever other schemas have
}

// resolve finds the table's place on PostgreSQL, and applies the rule that keeps clients in one table. A possible
// namesake is lock.ErrUnsafeServer, unless the caller names the schema and, for a lock, the table exists.
func (s Schema) resolve(ctx context.Context) (place, error) {
	p, err := s.find(ctx)
	if err != nil {
		return p, err
	}
	if strings.HasPrefix(p.Name, "pg_temp") {
		return p, fmt.Errorf("%w: the search_path begins with pg_temp, so each connection would get a temporary table %s: "+
			"put pg_temp last, or name the table, as in table=SCHEMA.%[2]s", lock.ErrUnsafeServer, unqualified(s.Tables[0]))
	}
	contested := len(p.rivals) > 0 || p.hidden != nil
	p.separate = s.accept&lock.RiskSeveralServers != 0
	creatable := !p.HasTable && p.Name != ""
	namingCounts := p.HasTable || !s.forLock
	if !p.separate && namingCounts && (contested || creatable) {
		p.separate, err = s.namesSchema(ctx)
	}
	if err == nil && contested && !p.separate {
		err = s.refusal(p)
	}
	return p, err
}

// find looks for the table and its namesakes. A user who may not read the catalogue sees only the session's own table.
func (s Schema) find(ctx context.Context) (p place, err error) {
	all, err := s.namespaces(ctx)
	if noCatalogue.match(err) {
		p.Name, p.hidden = s.in, err
		p.HasTable, err = s.exists(ctx, s.name())
		if p.HasTable && s.followsPath() {
			p.Name, err = SchemaOf(ctx, s.Read, s.Tables[0])
		}
		return p, err
	}
	p.namespace = cmp.Or(
		slicex.Find(all, func(n namespace) bool { return n.Searched && n.HasTable }),
		slicex.Find(all, func(n namespace) bool { return n.Searched && n.Namesakes > 0 }), // a companion has the tokens
		slicex.Find(all, func(n namespace) bool { return n.Searched }),
	)
	for _, n := range all {
		if n.Namesakes == 0 || n == p.namespace {
			continue
		}
		if !n.HasTable && p.HasTable && p.Namesakes < len(s.Tables) { // a new companion would repeat tokens
			return p, fmt.Errorf("%w: the table is in schema %s, but its companion is not: run ALTER TABLE %s.%s SET SCHEMA %[2]s",
				lock.ErrUnsafeServer, ShowSchema(p.Name), ShowSchema(n.Name), unqualified(s.Tables[1]))
		}
		p.rivals = append(p.rivals, n.Name)
	}
	return p, err
}

// createFirst applies the rule, and returns where the tables belong on PostgreSQL. It creates a missing
// table that must be the only one of its name; of several clients that start together, only one does.
func (s Schema) createFirst(ctx context.Context) (schema string, err error) {
	p, err := s.resolve(ctx)
	if err != nil || p.HasTable || p.separate || p.Name == "" {
		return p.Name, err
	}
	err = s.create(ctx, s.createAlone())
	if levelIsFixed.match(err) {
		err = fmt.Errorf("%w: only at READ COMMITTED can a transaction see whether another client has just created table %s: "+
			"create it outside, or name its schema: %w", lock.ErrInvalid, s.Tables[0], err)
	}
	if err == nil {
		p, err = s.resolve(ctx)
	}
	return p.Name, err
}
