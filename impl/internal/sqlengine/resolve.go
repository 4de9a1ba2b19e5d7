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
	schema string // empty if there is none, or if the name contains it and the catalogue is hidden
	exists bool
	rivals []string // the other schemas with a namesake
	hidden error    // why the user cannot look for rivals, or nil
}

// contested reports whether other clients may use another table of the same name.
func (p place) contested() bool { return len(p.rivals) > 0 || p.hidden != nil }

// resolve finds the table's place on PostgreSQL, and applies the rule that keeps clients in one table.
// A contested table is lock.ErrUnsafeServer, unless the caller names its schema and, for a lock, it exists.
func (s Schema) resolve(ctx context.Context) (place, error) {
	p, err := s.find(ctx)
	switch {
	case err != nil:
		return place{}, err
	case strings.HasPrefix(p.schema, "pg_temp"):
		return place{}, fmt.Errorf("%w: the search_path begins with pg_temp, so each connection would get a temporary table %s: "+
			"put pg_temp last, or name the table, as in table=SCHEMA.%[2]s", lock.ErrUnsafeServer, unqualified(s.Tables[0]))
	case !p.contested() || s.accept&lock.RiskSeveralServers != 0:
		return p, nil
	}
	named, err := s.namesSchema(ctx)
	if err != nil || named && (p.exists || !s.forLock) {
		return p, err
	}
	return place{}, s.refusal(p)
}

// find looks for the table and its namesakes. Tenants may have a table of data each and change their
// search_path, so for an existing one only a namesake on that path is a rival.
func (s Schema) find(ctx context.Context) (p place, err error) {
	all, err := s.namespaces(ctx)
	if noCatalogue.match(err) {
		return s.findBlindly(ctx, err)
	}
	own := cmp.Or(
		slicex.Find(all, func(n namespace) bool { return n.Searched && n.HasTable }),
		slicex.Find(all, func(n namespace) bool { return n.Searched && n.Namesake }), // a companion has the tokens
		slicex.Find(all, func(n namespace) bool { return n.Searched }),
	)
	p.schema, p.exists = own.Name, own.HasTable
	for _, n := range all {
		if n.Namesake && n != own && (s.forLock || !p.exists || n.Searched) {
			p.rivals = append(p.rivals, n.Name)
		}
	}
	return p, err
}

// findBlindly is find for a user who may not read the catalogue. It sees only the session's own table.
func (s Schema) findBlindly(ctx context.Context, hidden error) (p place, err error) {
	p.schema = s.in
	p.exists, err = s.exists(ctx, s.name())
	if p.exists && s.followsPath() {
		p.schema, err = SchemaOf(ctx, s.Read, s.Tables[0])
	}
	if s.forLock || !p.exists {
		p.hidden = hidden
	}
	return p, err
}

// createFirst returns where the tables belong on PostgreSQL. If no schema has a namesake, it creates them;
// of several clients that start together, only one does. In any other case the rule decides.
func (s Schema) createFirst(ctx context.Context) (schema string, err error) {
	p, err := s.resolve(ctx)
	if err != nil || p.exists || p.contested() || p.schema == "" {
		return p.schema, err
	}
	var statements []string
	for i := range s.Tables {
		statements = append(statements, s.statement(i, p.schema))
	}
	err = s.create(ctx, s.createAlone(strings.Join(statements, "; ")))
	if levelIsFixed.match(err) {
		err = fmt.Errorf("%w: a transaction above READ COMMITTED cannot see whether another client has just created table %s: "+
			"create it outside, or name its schema: %w", lock.ErrInvalid, s.Tables[0], err)
	}
	if err != nil {
		return "", err
	}
	p, err = s.resolve(ctx)
	return p.schema, err
}
