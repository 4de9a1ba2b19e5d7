package realdb

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// Patterns for outlines.
var (
	// serverWide matches what changes the whole server. PostgreSQL's schemas lie within a database.
	serverWide = map[string]*regexp.Regexp{
		"postgres": regexp.MustCompile(`^(CREATE|ALTER|DROP) (DATABASE|ROLE|USER|GROUP|SYSTEM|TABLESPACE|OWNED|SUBSCRIPTION)\b`),
		"mysql": regexp.MustCompile(`\b(CREATE( OR REPLACE)?|ALTER|DROP) (DATABASE|SCHEMA)\b|` +
			`^(CREATE( OR REPLACE)?|ALTER|DROP) (ROLE|USER|SERVER|INSTANCE|(UNDO )?TABLESPACE|RESOURCE GROUP)\b|` +
			`^SET (PASSWORD|DEFAULT ROLE)\b|(\bSET|^SET .*,) (@@)?(GLOBAL|PERSIST|PERSIST_ONLY)[ .]+\w+ (=|: =)|` +
			`\bINTO (OUTFILE|DUMPFILE) \?`),
	}
	definesObject = regexp.MustCompile(`\b(CREATE|ALTER|RENAME)\b`)
)

// executable matches a comment whose content MySQL or MariaDB runs, as in the output of mysqldump.
var executable = regexp.MustCompile(`(?s)/\*M?!\d*(.*?)\*/`)

// listOthers notes the databases that the user can reach. PostgreSQL lets no statement name another database.
func (s *Server) listOthers(ctx context.Context) error {
	if s.dialect.store != "mysql" {
		return nil
	}
	rows, err := s.admin.run(ctx, `SELECT LOWER(schema_name) FROM information_schema.schemata
		WHERE schema_name NOT IN ('information_schema', 'performance_schema')`)
	for _, row := range rows {
		s.others = append(s.others, fmt.Sprint(row[0]))
	}
	return err
}

// confine refuses a statement that would reach beyond the scratch database.
func (db *DB) confine(text string) error {
	if db.dialect.store == "mysql" {
		text = executable.ReplaceAllString(text, " $1 ")
	}
	outline := sqltext.Outline(text)
	if serverWide[db.dialect.store].MatchString(outline) {
		return &simsql.Refusal{Why: "this would change the server beyond lockstep's scratch database: remove the statement"}
	}
	tokens := withoutComments(text)
	for i := 0; i+2 < len(tokens); i++ {
		database := nameOf(tokens[i])
		if !tokens[i+1].Is(".") || !slices.Contains(db.server.others, database) {
			continue
		}
		// The qualifier may also be a table or an alias with the name of a database.
		if definesObject.MatchString(outline) || db.exists(database, nameOf(tokens[i+2])) {
			why := "%s is another database on this server, and a file may use only its own tables: remove that qualifier"
			return &simsql.Refusal{Why: fmt.Sprintf(why, sqltext.Printable(database))}
		}
	}
	return db.failure
}

// nameOf returns a name in lower case, without its quotes.
func nameOf(t sqltext.Token) string {
	if t.Kind == sqltext.Quoted {
		return strings.ToLower(t.Unquoted())
	}
	return strings.ToLower(t.Text)
}

// exists reports whether another database on MySQL has a table, a view, a routine, a trigger or an event of a name.
func (db *DB) exists(database, name string) bool {
	var queries []string
	for _, kind := range []string{"table", "routine", "trigger", "event"} {
		queries = append(queries, fmt.Sprintf(
			"SELECT 1 FROM information_schema.%[1]ss WHERE HEX(LOWER(%[1]s_schema)) = '%[2]X' AND HEX(LOWER(%[1]s_name)) = '%[3]X'",
			kind, database, name))
	}
	rows, _ := db.run(db.observer, strings.Join(queries, " UNION "))
	return len(rows) > 0
}
