package script

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// beforeValue lists the keywords that a value can follow.
var beforeValue = strings.Fields("AND BETWEEN BY CASE DISTINCT ELSE FROM HAVING ILIKE IN INTERVAL LIKE LIMIT NOT OFFSET " +
	"ON OR RETURNING SELECT THEN VALUES WHEN WHERE")

// noPlaceholder reports the first placeholder such as :amount, which only an application's library can fill in.
func (c *cursor) noPlaceholder(statement token) {
	tokens := sqltext.Tokens(statement.text)
	for i, t := range tokens {
		written, name := placeholder(tokens[i:])
		if written == "" || !expectsValue(tokens[:i]) {
			continue
		}
		switch pos := statement.pos.after(statement.text[:t.At]); {
		case name == "":
			c.fail(pos, "write a value, a $variable or a $parameter in place of %s", written)
		case c.p.variables[name] || slices.Contains(paramNames(c.p.scn.Parameters()), name):
			c.fail(pos, "write $%s in place of %s", name, written)
		default:
			c.fail(pos, "write a value in place of %s, or $%s for a variable or a parameter of that name", written, name)
		}
		return
	}
}

// placeholder returns the :name, %(name)s or %s with which some tokens begin, and its name. It returns "" for none.
func placeholder(tokens []sqltext.Token) (written, name string) {
	const longest = 5 // the tokens of %(name)s
	for i, t := range tokens[:min(len(tokens), longest)] {
		if i > 0 && t.At != tokens[i-1].End {
			break
		}
		written += t.Text
		if t.Kind == sqltext.Word && name == "" {
			name = t.Text
		}
		switch {
		case written == "%s":
			return written, ""
		case name != "" && (written == ":"+name || written == "%("+name+")s"):
			return written, name
		}
	}
	return "", ""
}

// expectsValue reports whether a value belongs after some tokens. A colon or a percent sign elsewhere is part of a
// cast, an array slice, a JSON object, a label or a remainder.
func expectsValue(tokens []sqltext.Token) bool {
	if len(tokens) == 0 {
		return false
	}
	last := tokens[len(tokens)-1]
	endsValue := last.Is(")") || last.Is("]")
	beginsSlice := last.Is("[") && !tokens[max(len(tokens)-2, 0)].Is("ARRAY")
	return last.Kind == sqltext.Sign && !endsValue && !beginsSlice || slices.ContainsFunc(beforeValue, last.Is)
}
