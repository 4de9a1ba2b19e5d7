package realdb

import (
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// The times that a run stores lie milliseconds apart, however much virtual time has passed between them. So a statement
// that compares them is as doubtful as one that compares with now(). This file finds those statements.

// comparesTimeArgument reports whether a statement compares a time that its client has read.
func comparesTimeArgument(st simsql.Statement) bool {
	if !slices.ContainsFunc(st.Args, isMaskedTime) {
		return false
	}
	return sqltext.ComparesClock(sqltext.Replace(st.Text, false, func(n int) string {
		if isMaskedTime(st.Args[n]) {
			return "now()"
		}
		return "0"
	}))
}

var definesTable = regexp.MustCompile(`^(CREATE|ALTER) (\w+ )?(TABLE|INDEX)\b`)

// comparesColumns reports whether a statement of a file compares one of some columns, or computes a result from it.
func comparesColumns(f File, columns []string) bool {
	if len(columns) == 0 {
		return false
	}
	return slices.ContainsFunc(f.all(), func(st simsql.Statement) bool {
		return !definesTable.MatchString(sqltext.Outline(st.Text)) && sqltext.ComparesClock(asClock(withBodies(st.Text), columns))
	})
}

// asClock returns a statement with now() in place of each use of some columns that depends on the length of time.
func asClock(statement string, columns []string) string {
	var words []string
	tokens := sqltext.Tokens(statement)
	for i, t := range tokens {
		isColumn := slices.ContainsFunc(columns, func(c string) bool { return strings.EqualFold(c, identifier(t)) })
		if isColumn && !ignoresLength(tokens, i) {
			t.Text = "now()"
		}
		words = append(words, t.Text)
	}
	return strings.Join(words, " ")
}

// The words around a column that is only returned or sorted by, and those before one that is assigned to.
var (
	beforeListItem = strings.Fields("SELECT BY RETURNING ,")
	afterListItem  = strings.Fields("FROM AS ASC DESC NULLS LIMIT FOR ,")
	beforeTarget   = strings.Fields("SET UPDATE ,")
)

// ignoresLength reports whether the column at an index is only tested for NULL, returned, sorted by or assigned to.
func ignoresLength(tokens []sqltext.Token, i int) bool {
	before, after := "", ","
	if i+1 < len(tokens) {
		after = strings.ToUpper(tokens[i+1].Text)
	}
	for i >= 2 && tokens[i-1].Is(".") {
		i -= 2
	}
	if i > 0 {
		before = strings.ToUpper(tokens[i-1].Text)
	}
	return after == "IS" || slices.Contains(beforeListItem, before) && slices.Contains(afterListItem, after) ||
		slices.Contains(beforeTarget, before) && after == "="
}
