package sqlscan

import (
	"slices"
	"strconv"
	"strings"
)

// Rewrite implements dialect.Dialect.Rewrite for a kind of database whose clock is now.
// A ? stays as it is unless hasArgs is true.
func Rewrite(kind, now, statement string, names map[string]string, hasArgs bool) string {
	readings, postgres := Readings(kind, statement), kind == "postgres"
	numbers := hasArgs && postgres && (!slices.ContainsFunc(readings[0], isNumbered) || hasPlainArgument(readings[0]))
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
			to, found = now, true
		case t.Text[0] == '{':
			to, found = names[strings.Trim(t.Text, "{}")]
		}
		if found && !inAll(readings[1:], t) {
			to += onlyAsCode
			found = !postgres || !slices.ContainsFunc(readings, hasDollarQuote)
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

func hasDollarQuote(tokens []Token) bool {
	return slices.ContainsFunc(tokens, func(t Token) bool { return t.Text[0] == '$' && !isNumbered(t) })
}

// hasPlainArgument reports whether a ? lacks an operand on one side, and so is no operator.
func hasPlainArgument(tokens []Token) bool {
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
func isNumbered(t Token) bool {
	return len(t.Text) > 1 && t.Text[0] == '$' && '0' <= t.Text[1] && t.Text[1] <= '9'
}

func inAll(readings [][]Token, t Token) bool {
	for _, tokens := range readings {
		if _, found := slices.BinarySearchFunc(tokens, t, func(a, b Token) int { return a.At - b.At }); !found {
			return false
		}
	}
	return true
}
