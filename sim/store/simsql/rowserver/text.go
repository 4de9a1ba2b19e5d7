package rowserver

import (
	"database/sql/driver"
	"regexp"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// maxKey is the most bytes in a lock's key. PostgreSQL's limit for an index is about 2,700, after compression.
const maxKey = 2000

// maxName is the most bytes in a name. PostgreSQL cuts a longer one.
const maxName = 63

var (
	plainASCII = regexp.MustCompile(`^[ -~\t\r\n]*$`)
	startsWord = regexp.MustCompile(`^\w`)
)

// catalogue matches the outline of a statement that reads one of PostgreSQL's own tables, or the sequence of an id.
var catalogue = regexp.MustCompile(`\b(FROM|JOIN|INTO|UPDATE) (PG_|INFORMATION_SCHEMA\b|\w+_ID_SEQ\b)`)

// unfitKey says why PostgreSQL may refuse an argument of the locks' own statements, or returns "".
func unfitKey(args []driver.NamedValue) string {
	for _, arg := range args {
		if key, _ := arg.Value.(string); !sqltext.IsText(key) || len(key) > maxKey {
			return "a key must be UTF-8 without a zero byte, and at most 2,000 bytes long"
		}
	}
	return ""
}

// unfitText says why the model cannot take a program's statement, or returns "". The model is made for scenario files:
// it relies on their limits, and reads # and full-width characters as they do.
func unfitText(statement string) string {
	if len(statement) > sqltext.MaxBytes || !sqltext.IsText(statement) {
		return "a statement must be UTF-8 without a zero byte, and at most 20,000 bytes long"
	}
	depth, end := 0, 0
	for t := sqltext.Next(statement, 0); ; t = sqltext.Next(statement, t.End) {
		if why := unfitToken(t, statement[end:t.End]); why != "" {
			return why
		}
		if t.Kind == sqltext.End {
			break
		}
		end = t.End
		switch {
		case t.Kind == sqltext.Placeholder && startsWord.MatchString(statement[end:]):
			return "a word needs a space after " + t.Text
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

// unfitToken is like [unfitText] for one token. written is its text in the statement, with the spaces before it.
func unfitToken(t sqltext.Token, written string) string {
	isName := t.Kind == sqltext.Word || strings.HasPrefix(t.Text, `"`)
	if t.Kind == sqltext.Quoted || t.Kind == sqltext.Comment || t.Kind == sqltext.Block {
		written = strings.TrimSuffix(written, t.Text)
	}
	switch {
	case !plainASCII.MatchString(written):
		return "it takes only ASCII outside quotes and comments"
	case strings.HasPrefix(t.Text, "#"):
		return "it has no operator #"
	case t.Kind == sqltext.Comment && strings.Contains(strings.TrimRight(t.Text, "\r"), "\r"):
		return "a comment has to end with a line feed"
	case isName && (t.Text == `""` || len(strings.Trim(t.Text, `"`)) > maxName):
		return "a name has 1 to 63 bytes"
	}
	return ""
}
