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
// the operators of jsonb, as in "tags ? $1", unless one of them cannot be an operator.
//
// The server's settings, such as whether a backslash escapes a quote, can decide whether a marker is inside
// a literal. Rewrite then follows the default settings, in a form that any other server refuses.
func (d Dialect) Rewrite(statement string, names map[string]string) string {
	readings := sqlscan.Readings(string(d.kind), statement)
	numbers := d.kind == KindPostgres && (!slices.ContainsFunc(readings[0], isNumbered) || hasPlainArgument(readings[0]))
	var b strings.Builder
	b.Grow(2 * len(statement))
	copied, arguments := 0, 0
	for _, t := range readings[0] {
		var to string
		found := false
		switch {
		case t.Text == "?" && numbers:
			arguments++
			to, found = "$"+strconv.Itoa(arguments), true
		case t.Text == "{now}":
			to, found = d.now, true
		case t.Text[0] == '{':
			to, found = names[strings.Trim(t.Text, "{}")]
		}
		if found && !inAll(readings[1:], t) {
			to += onlyAsCode
			found = d.kind != KindPostgres || !slices.ContainsFunc(readings, hasDollarQuote)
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

// onlyAsCode is a comment. Inside any quotes but PostgreSQL's $$, it ends them and is a syntax error.
const onlyAsCode = " /* '\\ \"\\ `\\ ]\\ */"

func hasDollarQuote(tokens []sqlscan.Token) bool {
	return slices.ContainsFunc(tokens, func(t sqlscan.Token) bool { return t.Text[0] == '$' && !isNumbered(t) })
}

// hasPlainArgument reports whether a ? lacks an operand on one side, and so is no operator.
func hasPlainArgument(tokens []sqlscan.Token) bool {
	for i, t := range tokens {
		if t.Text != "?" {
			continue
		}
		if i == 0 || i+1 == len(tokens) {
			return true
		}
		if strings.Contains("(,=<>[|", tokens[i-1].Text) || strings.Contains(":,)]=;", tokens[i+1].Text) {
			return true
		}
	}
	return false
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
