package simsql

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

var (
	limitClauses = strings.Fields("LIMIT OFFSET FETCH")
	limitWords   = strings.Fields("FIRST NEXT ROW ROWS ONLY ALL")
)

// WithoutLimits returns a query without its clauses LIMIT, OFFSET and FETCH, also those of subqueries, and reports
// whether it had any. Its answer has all the rows from which those clauses pick.
func WithoutLimits(s Statement) (whole Statement, limited bool) {
	var text strings.Builder
	tokens, args := sqltext.Tokens(s.Text), s.Args
	whole, whole.Args = s, nil
	inClause, end := false, 0
	for i, t := range tokens {
		// On MySQL, a column can have the name "offset".
		begins := slices.ContainsFunc(limitClauses, t.Is) && i+1 < len(tokens) && belongsToLimit(tokens[i+1])
		inClause = begins || inClause && (belongsToLimit(t) || t.Is(","))
		if inClause {
			limited = true
		} else {
			text.WriteString(s.Text[end:t.End])
		}
		end = t.End
		if t.Kind == sqltext.Variable {
			if !inClause {
				whole.Args = append(whole.Args, args[0])
			}
			args = args[1:]
		}
	}
	if !limited {
		return s, false
	}
	whole.Text = text.String()
	return whole, true
}

func belongsToLimit(t sqltext.Token) bool {
	return t.Kind == sqltext.Number || t.Kind == sqltext.Variable || slices.ContainsFunc(limitWords, t.Is)
}
