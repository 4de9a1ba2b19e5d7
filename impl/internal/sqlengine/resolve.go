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

// withoutSchema matches a table name, quoted or not, that has no schema.
var withoutSchema = regexp.MustCompile(`^([^".]+|("[^"]*")+)$`)

// dependsOnPath reports whether PostgreSQL's search_path decides which table a name means.
func dependsOnPath(d dialect.Dialect, table string) bool {
	return d.Kind() == dialect.KindPostgres && withoutSchema.MatchString(table)
}

// A Location is the PostgreSQL schema of a table and its companion.
type Location struct {
	// Schema is empty if the table's name needs none, or if the table was not found.
	Schema string
	// Warning, if not nil, says why the table may not be the one that the user expects.
	Warning error

	rival  error // says why other clients may use another table, or nil
	hidden bool  // the user cannot read the catalogue, so the search_path decides
}

// Qualify returns table after the quoted schema, if there is one.
func (l Location) Qualify(table string) string {
	if l.Schema == "" {
		return table
	}
	return quote(l.Schema) + "." + table
}

// Resolve decides which table a name without a schema means. Every lock and every CreateSchema
// gets its answer here. named is the schema= of a URL, or empty. If no schema is named and the
// table is missing, create lets Resolve settle the question by creating the first table.
//
// The error is lock.ErrUnsafeServer if clients with the same settings can end up in different tables.
// For the table of a lock, a namesake outside the search_path is reason enough.
func (s Schema) Resolve(ctx context.Context, named string, create bool) (Location, error) {
	table := s.Tables[0]
	if !dependsOnPath(s.Dialect, table) {
		return Location{}, nil
	}
	all, err := s.namespaces(ctx)
	if NoCatalogue(err) {
		err = fmt.Errorf("cannot look up the schema of table %s (%w): name it, as in table=SCHEMA.%[1]s", table, err)
		if named == "" { // with schema= set, fail rather than silently follow the search_path
			return Location{Warning: err, hidden: true}, nil
		}
	}
	if err != nil {
		return Location{}, err
	}
	location, err := choose(table, named, all)
	if s.ForLock && location.rival != nil {
		if named == "" && location.Schema != "" {
			asked, err := s.asksForOneSchema(ctx)
			if err != nil {
				return Location{}, err
			}
			if asked {
				return location, nil
			}
		}
		return Location{}, fmt.Errorf("%w: %w", lock.ErrUnsafeServer, location.rival)
	}
	if err != nil || location.Schema != "" || !create || len(all) == 0 {
		return location, err
	}

	if err := s.createFirst(ctx, all); err != nil {
		return Location{}, explainSyntax(table, err)
	}
	location, err = s.Resolve(ctx, named, false)
	if err == nil && location.Schema == "" {
		err = fmt.Errorf("%w: another user has created the table in its own schema: %v",
			lock.ErrUnsafeServer, location.rival)
	}
	return location, err
}

// LooksLikeFlag reports whether a value of schema= is one of t, T, 1, f, F and 0. Other
// clients may have read it as true or false, and created their table on the search_path.
func LooksLikeFlag(schema string) bool { return len(schema) == 1 && strings.Contains("tT1fF0", schema) }

// exampleSchema is where examples/plain/row leaves its table. No application locks there.
const exampleSchema = "lockstep_example"

// choose picks the schema whose table is on the search_path, or else the named one. An existing
// table comes first because it may hold the locks and tokens of other clients with this URL.
func choose(table, named string, all []namespace) (Location, error) {
	var onPath []string
	chosen := named
	for _, n := range all {
		if n.HasTable && n.Searched {
			onPath = append(onPath, n.Name)
			chosen = n.Name
		}
	}
	own := slicex.Find(all, func(n namespace) bool { return n.Name == chosen })
	var namesakes []string
	for _, n := range all {
		// With a value like a flag, clients of this URL cannot have locked in a third schema.
		unrelated := n.Name == exampleSchema || LooksLikeFlag(named)
		if n.HasTable && n.Name != chosen && (n.Name == named || !unrelated) {
			namesakes = append(namesakes, n.Name)
		}
	}
	overruled := named != "" && chosen != named

	location := Location{Schema: chosen}
	switch {
	case len(onPath) > 1:
		return Location{}, fmt.Errorf("%w: table %s or its companion is in several schemas (%s), "+
			"so clients may not exclude each other: %s, as in table=SCHEMA.%[2]s",
			lock.ErrUnsafeServer, table, listSchemas(onPath), TwoTablesAdvice)
	case overruled && len(namesakes) > 0:
		return Location{}, fmt.Errorf("%w: the search_path leads to %s.%s in spite of schema=%s, and another "+
			"schema has that table too (%s): %s, as in table=%[2]s.%[3]s",
			lock.ErrUnsafeServer, showSchema(chosen), table, named, listSchemas(namesakes), TwoTablesAdvice)
	case len(onPath) == 1 && !own.Usable:
		return Location{}, fmt.Errorf("%w: table %s is in schema %s, but permission is denied: "+
			"run GRANT USAGE ON SCHEMA %[3]s", lock.ErrUnsafeServer, table, showSchema(chosen))
	case overruled:
		location.Warning = fmt.Errorf("the locks stay in %s.%s in spite of schema=%s, because the search_path "+
			"leads to that table: give all clients table=%[1]s.%[2]s", showSchema(chosen), table, named)
	case named != "" && !own.Searched:
		location.rival = fmt.Errorf("schema=%s means %[1]s.%s, but the search_path omits that schema, so clients "+
			"may use another table: give all clients table=%[1]s.%[2]s instead", showSchema(chosen), table)
	case named == "" && len(namesakes) > 0:
		location.rival = fmt.Errorf("there is a table %s in another schema (%s), whose clients do not share "+
			"these locks: %s", table, listSchemas(namesakes), namesakeAdvice(own, namesakes, table))
	}
	return location, nil
}

// maxListed limits the schemas in a message, since a database may have one for each of many tenants.
const maxListed = 5

func listSchemas(schemas []string) string {
	var shown []string
	for _, schema := range schemas[:min(len(schemas), maxListed)] {
		shown = append(shown, showSchema(schema))
	}
	if more := len(schemas) - len(shown); more > 0 {
		shown = append(shown, fmt.Sprintf("and %d more", more))
	}
	return strings.Join(shown, ", ")
}
