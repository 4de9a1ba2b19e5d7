package dialect

import (
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlscan"
)

// Rewrite translates a statement into the dialect: ? becomes its placeholder, {now} its
// clock, and {name} the value of names["name"]. Literals, quoted names and comments stay as
// they are. It trims surrounding space.
//
// On PostgreSQL a statement may number its arguments itself. Its ? then stay, so that it can use
// the operators of jsonb, as in "tags ? $1".
//
// Rewrite does not guess the server's settings, such as whether a backslash escapes a quote. If they
// decide whether a marker is inside a literal, the marker stays. A server that reads it as code
// then refuses the statement.
func (d Dialect) Rewrite(statement string, names map[string]string) string {
	readings := sqlscan.Readings(string(d.kind), statement)
	numbers := d.kind == KindPostgres && !slices.ContainsFunc(readings[0], isNumbered)
	var b strings.Builder
	b.Grow(2 * len(statement))
	copied, arguments := 0, 0
	for _, t := range readings[0] {
		var to string
		found := false
		switch {
		case !inAll(readings[1:], t):
		case t.Text == "?" && numbers:
			arguments++
			to, found = "$"+strconv.Itoa(arguments), true
		case t.Text == "{now}":
			to, found = d.now, true
		case t.Text[0] == '{':
			to, found = names[strings.Trim(t.Text, "{}")]
		}
		if found {
			b.WriteString(statement[copied:t.At])
			b.WriteString(to)
			copied = t.At + len(t.Text)
		}
	}
	b.WriteString(statement[copied:])
	return strings.TrimSpace(b.String())
}

// isNumbered reports whether t is a placeholder such as $1.
func isNumbered(t sqlscan.Token) bool {
	return len(t.Text) > 1 && t.Text[0] == '$' && '0' <= t.Text[1] && t.Text[1] <= '9'
}

func inAll(readings [][]sqlscan.Token, t sqlscan.Token) bool {
	for _, tokens := range readings {
		if _, found := slices.BinarySearchFunc(tokens, t, func(a, b sqlscan.Token) int { return a.At - b.At }); !found {
			return false
		}
	}
	return true
}
