package realdb

import (
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// traits is what the histories of a file depend on, besides their entries.
type traits struct {
	// simple means that the file uses only what is listed below: transactional tables, READ COMMITTED or REPEATABLE READ,
	// and harmless functions. A query without a locking clause then neither waits, nor sees or changes anything that is
	// uncommitted. Whatever is not listed only makes a search slower.
	simple bool
	// volatile means that the file calls a function such as now(). On PostgreSQL, that is the time of BEGIN.
	volatile, onPostgres bool
	// dependsOnTime is the function [dependsOnTime] for the file, with a cache. It takes a column on each line.
	dependsOnTime func(stamped string) bool
}

const simpleLevel = `ISOLATION LEVEL (READ COMMITTED|REPEATABLE READ)`

// Patterns for the outlines of a simple file's statements.
var (
	simpleSchema = regexp.MustCompile(`^(CREATE (TABLE|(UNIQUE )?INDEX|TYPE \S+ AS ENUM)|ALTER TABLE|INSERT)\b`)
	simpleBegin  = regexp.MustCompile(`^(BEGIN( WORK| TRANSACTION)?|START TRANSACTION)( ` + simpleLevel + `)?$`)
	simpleEnd    = regexp.MustCompile(`^(COMMIT|ROLLBACK)( WORK| TRANSACTION)?$`)
	simpleOther  = regexp.MustCompile(`^SET (SESSION )?TRANSACTION ` + simpleLevel + `$|` +
		`^SET (SESSION |LOCAL )?(LOCK_TIMEOUT|STATEMENT_TIMEOUT|INNODB_LOCK_WAIT_TIMEOUT) (=|TO) (\d+|\?)$|` +
		`^((RELEASE |ROLLBACK TO )?SAVEPOINT|ROLLBACK TO) \S+$`)
	// aboutRows matches the statements whose words have to be among the following.
	aboutRows = regexp.MustCompile(`^(SELECT|INSERT|UPDATE|DELETE|REPLACE|WITH)\b`)
)

var (
	// simpleKeywords may stand anywhere in a statement about rows.
	simpleKeywords = strings.Fields(`SELECT INSERT UPDATE DELETE REPLACE WITH AS FROM INTO VALUES SET WHERE GROUP ORDER BY HAVING
		LIMIT OFFSET ASC DESC NULLS FIRST LAST DISTINCT ALL ANY UNION JOIN INNER LEFT RIGHT OUTER CROSS ON USING RETURNING ONLY
		AND OR NOT IN IS NULL TRUE FALSE BETWEEN LIKE ILIKE EXISTS CASE WHEN THEN ELSE END DEFAULT DUAL FILTER
		FOR NO KEY SHARE OF NOWAIT SKIP LOCKED LOCK MODE IGNORE DUPLICATE CONFLICT CONSTRAINT DO NOTHING EXCLUDED
		INT INTEGER BIGINT NUMERIC DECIMAL TEXT VARCHAR CHAR BOOLEAN JSON JSONB DATE TIMESTAMP TIMESTAMPTZ
		INTERVAL SECOND MINUTE HOUR DAY`)
	// pureFunctions depend only on their arguments.
	pureFunctions = strings.Fields(`COUNT SUM MIN MAX AVG COALESCE IFNULL NULLIF IF GREATEST LEAST ABS ROUND CAST
		CONCAT LOWER UPPER LENGTH`)
	// effectFunctions take a lock, or give a new value. A query that calls one is no plain read.
	effectFunctions = strings.Fields(`NOW CURRENT_TIMESTAMP UTC_TIMESTAMP GEN_RANDOM_UUID UUID LAST_INSERT_ID GET_LOCK RELEASE_LOCK
		HASHTEXT PG_ADVISORY_LOCK PG_TRY_ADVISORY_LOCK PG_ADVISORY_XACT_LOCK PG_TRY_ADVISORY_XACT_LOCK PG_ADVISORY_UNLOCK`)
)

// isPlainRead reports whether a statement of a simple file is a query that takes no lock.
func isPlainRead(outline string) bool {
	hasEffect := func(word string) bool { return word == "INTO" || slices.Contains(effectFunctions, word) }
	return strings.HasPrefix(outline, "SELECT ") && !sqltext.LocksRows.MatchString(outline) &&
		!slices.ContainsFunc(strings.Fields(outline), hasEffect)
}

// isSimple reports whether a file is simple. Its tables must exist.
func (db *DB) isSimple(f File) bool {
	if db.cfg.Isolation == "serializable" {
		return false
	}
	for _, st := range f.Schema {
		if !isSimpleSchema(sqltext.Outline(st.Text)) {
			return false
		}
	}
	db.listTables()
	if db.anyStatementShows {
		return false
	}
	isOther := func(st simsql.Statement) bool { return !isSimpleStep(st.Text, db.tables) }
	return !slices.ContainsFunc(slices.Concat(f.Rules, f.Steps), isOther)
}

func isSimpleSchema(outline string) bool {
	for _, call := range volatile.FindAllString(outline, -1) { // in a column's default
		if !slices.Contains(effectFunctions, strings.TrimSuffix(call, " (")) {
			return false
		}
	}
	return simpleSchema.MatchString(outline)
}

// isSimpleStep reports whether a client's statement has a listed form, or is about rows and has only known words.
// An unknown word could name a sequence, a system table or a function with any effect.
func isSimpleStep(statement string, tables []table) bool {
	outline := sqltext.Outline(statement)
	if executable.MatchString(statement) { // an outline leaves it out
		return false
	}
	if !aboutRows.MatchString(outline) {
		return simpleBegin.MatchString(outline) || simpleEnd.MatchString(outline) || simpleOther.MatchString(outline)
	}
	var tableNames, columns []string
	for _, t := range tables {
		tableNames = append(tableNames, strings.ToUpper(t.name))
		for _, quoted := range slices.Concat(t.key, t.values) {
			columns = append(columns, strings.ToUpper(unquoted(quoted)))
		}
	}
	tokens := sqltext.Tokens(statement)
	listed := slices.Concat(simpleKeywords, pureFunctions, effectFunctions, tableNames)
	names := slices.Concat(columns, aliases(tokens, tableNames))
	for i, t := range tokens {
		name, isCall := identifier(t), i+1 < len(tokens) && tokens[i+1].Is("(")
		switch {
		case t.Kind == sqltext.Quoted && slices.Contains(effectFunctions, name) && isCall: // an outline would hide it
			return false
		case name == "", slices.Contains(listed, name):
		case isCall, !slices.Contains(names, name):
			return false
		}
	}
	return true
}

// identifier returns the keyword or the name that a token spells, in capitals, or "" for any other token.
func identifier(t sqltext.Token) string {
	if t.Kind == sqltext.Word || t.Kind == sqltext.Quoted && (t.Text[0] == '"' || t.Text[0] == '`') {
		return strings.ToUpper(nameOf(t))
	}
	return ""
}

// aliases returns the words that a statement defines: those after AS, WITH or a table's name.
func aliases(tokens []sqltext.Token, tables []string) (defined []string) {
	for i := 1; i < len(tokens); i++ {
		if before := identifier(tokens[i-1]); before == "AS" || before == "WITH" || slices.Contains(tables, before) {
			defined = append(defined, identifier(tokens[i]))
		}
	}
	return defined
}

// unquoted returns a column's name without the quotes of [table].
func unquoted(name string) string { return strings.Trim(name, "\"`") }
