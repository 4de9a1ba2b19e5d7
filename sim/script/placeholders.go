package script

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// beforeValue lists the keywords that a value can follow.
var beforeValue = strings.Fields("AND BETWEEN BY CASE DISTINCT ELSE FROM HAVING ILIKE IN INTERVAL LIKE LIMIT NOT OFFSET " +
	"ON OR RETURNING SELECT THEN VALUES WHEN WHERE")

// noNamedPlaceholder reports the first placeholder such as :amount, which only an application's library can fill in.
func (c *cursor) noNamedPlaceholder(statement token) {
	word, found := namedPlaceholder(sqltext.Tokens(statement.text))
	if !found {
		return
	}
	name, pos := word.Text, statement.pos.after(statement.text[:word.At])
	if c.p.variables[name] || slices.Contains(paramNames(c.p.scn.Parameters()), name) {
		c.fail(pos, "write $%s in place of :%[1]s", name)
	} else {
		c.fail(pos, "write a value in place of :%s, or $%[1]s for a variable or a parameter of that name", name)
	}
}

// namedPlaceholder returns the name in the first ":name" that stands where a value belongs, at the offset of its colon.
// The colons of casts, array slices, JSON objects, labels and ":=" do not count.
func namedPlaceholder(tokens []sqltext.Token) (name sqltext.Token, found bool) {
	for i := 1; i+1 < len(tokens); i++ {
		before, colon, word := tokens[i-1], tokens[i], tokens[i+1]
		if !colon.Is(":") || word.Kind != sqltext.Word || word.At != colon.End {
			continue
		}
		endsValue := before.Is(")") || before.Is("]")
		beginsSlice := before.Is("[") && !tokens[max(i-2, 0)].Is("ARRAY")
		if before.Kind == sqltext.Sign && !endsValue && !beginsSlice || slices.ContainsFunc(beforeValue, before.Is) {
			word.At = colon.At
			return word, true
		}
	}
	return sqltext.Token{}, false
}
