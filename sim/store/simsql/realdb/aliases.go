package realdb

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// tokenList is the tokens of a statement.
type tokenList []sqltext.Token

func withoutComments(statement string) tokenList {
	isComment := func(t sqltext.Token) bool { return t.Kind == sqltext.Block }
	return slices.DeleteFunc(slices.Clone(sqltext.Tokens(statement)), isComment)
}

// at returns a token of the kind [sqltext.End] for an index outside the list.
func (l tokenList) at(i int) sqltext.Token {
	if i < 0 || i >= len(l) {
		return sqltext.Token{}
	}
	return l[i]
}

// opening returns the index of the last bracket that is open before an index, or -1.
func (l tokenList) opening(i int) int {
	for depth := 0; i > 0; i-- {
		switch t := l[i-1]; {
		case t.Is(")"):
			depth++
		case t.Is("(") && depth == 0:
			return i - 1
		case t.Is("("):
			depth--
		}
	}
	return -1
}

// identifier returns the keyword or the name that a token spells, in capitals, or "" for any other token.
func identifier(t sqltext.Token) string {
	if t.Kind == sqltext.Word || t.Kind == sqltext.Quoted && (t.Text[0] == '"' || t.Text[0] == '`') {
		return strings.ToUpper(nameOf(t))
	}
	return ""
}

func isKeyword(t sqltext.Token) bool { return slices.ContainsFunc(simpleKeywords, t.Is) }

// aliases returns the names that a statement defines, in capitals, as the names of tables and columns are.
func aliases(l tokenList, tables, columns []string) (defined []string) {
	names := slices.Concat(tables, columns)
	defines := func(i int) bool {
		before := identifier(l.at(i - 1))
		return before == "AS" || slices.Contains(tables, before) || l.endsValue(i-1, names) && l.canFollowAlias(i+1)
	}
	for i, t := range l {
		if l.at(i-1).Is("WITH") || defines(i) && !l.hasNamesake(i, defines) {
			defined = append(defined, identifier(t))
		}
	}
	return defined
}

// endsValue reports whether a token is sure to end a value or a table, so that a name after it is an alias.
func (l tokenList) endsValue(i int, names []string) bool {
	switch t := l.at(i); {
	case t.Is(")"):
		return !l.at(l.opening(i) - 1).Is("ON") // a value follows DISTINCT ON (…)
	case t.Kind == sqltext.Word:
		return t.Is("END") || l.at(i-1).Is(".") || slices.Contains(names, identifier(t)) && !isKeyword(t)
	default:
		return t.Kind == sqltext.Number || t.Kind == sqltext.Quoted || t.Kind == sqltext.Variable
	}
}

// afterAlias lists what can follow an alias. An unknown word before anything else could be an operator or a clause.
var afterAlias = strings.Fields(", ) FROM WHERE GROUP ORDER HAVING LIMIT OFFSET FETCH UNION JOIN INNER LEFT RIGHT " +
	"CROSS ON USING SET RETURNING FOR LOCK")

func (l tokenList) canFollowAlias(i int) bool {
	return i == len(l) || slices.ContainsFunc(afterAlias, l[i].Is)
}

// hasNamesake reports whether the query that defines an alias uses the same name for something else, as in "xmax AS xmax".
// That query can use the alias only as a qualifier, as the target of DELETE, and in its last clauses.
func (l tokenList) hasNamesake(alias int, defines func(i int) bool) bool {
	name, depth := identifier(l[alias]), 0
	for i := l.opening(alias) + 1; i < len(l) && depth >= 0; i++ {
		switch t := l[i]; {
		case t.Is("("):
			depth++
		case t.Is(")"):
			depth--
		case i > alias && depth == 0 && (t.Is("BY") || t.Is("HAVING") || t.Is("OF")):
			return false
		case identifier(t) == name && !defines(i) && !l.at(i+1).Is(".") && !l.at(i-1).Is("DELETE"):
			return true
		}
	}
	return false
}
