package rowserver

import (
	"database/sql/driver"
	"regexp"
	"strings"
	"unicode/utf8"

	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// maxKey is the most bytes in a lock's key. PostgreSQL's limit for an index is about 2,700, after compression.
const maxKey = 2000

// catalogue matches the outline of a statement that reads one of PostgreSQL's own tables.
var catalogue = regexp.MustCompile(`\b(FROM|JOIN|INTO|UPDATE) (PG_|INFORMATION_SCHEMA\b)`)

func isText(s string) bool { return utf8.ValidString(s) && !strings.Contains(s, "\x00") }

// unfitKey says why PostgreSQL may refuse an argument of the locks' own statements, or returns "".
func unfitKey(args []driver.NamedValue) string {
	for _, arg := range args {
		if key, _ := arg.Value.(string); !isText(key) || len(key) > maxKey {
			return "a key must be UTF-8 without a zero byte, and at most 2,000 bytes long"
		}
	}
	return ""
}

// unfitText says why the model cannot take a program's statement, or returns "". The model is made for scenario files:
// it relies on their limits, and reads # and full-width characters as they do.
func unfitText(statement string) string {
	if len(statement) > sqltext.MaxBytes || !isText(statement) {
		return "a statement must be UTF-8 without a zero byte, and at most 20,000 bytes long"
	}
	depth := 0
	for t := sqltext.Next(statement, 0); t.Kind != sqltext.End; t = sqltext.Next(statement, t.End) {
		switch {
		case t.Text != statement[t.At:t.End]:
			return "it takes no full-width characters outside quotes"
		case t.Text[0] == '#':
			return "it has no operator #"
		case t.Is("(") && depth == sqltext.MaxDepth:
			return "it takes at most 32 open brackets"
		case t.Is("("):
			depth++
		case t.Is(")"):
			depth--
		}
	}
	if catalogue.MatchString(sqltext.Outline(statement)) {
		return "it has no catalogue"
	}
	return ""
}
