package abridge

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// word is a name, a literal, a comment or a sign.
type word struct {
	text  string
	space string // before it
	depth int    // of the brackets around it
	kept  bool   // another version differs here
	cut   bool
}

// statement holds the words of a step.
type statement []word

var wordPattern = regexp.MustCompile(`(\s*)((?:'[^']*')+|"[^"]*"|` + "`[^`]*`" + `|/\*.*?\*/|[\pL\d_$@]+|\S)`)

func parse(step string) (s statement) {
	depth := 0
	for _, m := range wordPattern.FindAllStringSubmatch(step, -1) {
		if m[2] == ")" {
			depth--
		}
		s = append(s, word{text: m[2], space: m[1], depth: depth})
		if m[2] == "(" {
			depth++
		}
	}
	return s
}

// String returns the statement with an ellipsis for each run of words that are cut.
func (s statement) String() string {
	var out strings.Builder
	for i, w := range s {
		switch {
		case !w.cut:
			out.WriteString(w.space + w.text)
		case i == 0 || !s[i-1].cut:
			out.WriteString(w.space + "…")
		}
	}
	return out.String()
}

// text returns the word at an index, or "" outside the statement.
func (s statement) text(i int) string {
	if i < 0 || i >= len(s) {
		return ""
	}
	return s[i].text
}

// is reports whether the word at an index is one of some signs or keywords.
func (s statement) is(i int, words ...string) bool {
	return s.text(i-1) != "." && slices.Contains(words, strings.ToUpper(s.text(i)))
}

// phrase is a word with its two neighbours.
type phrase [3]string

func (s statement) phrase(i int) phrase { return phrase{s.text(i - 1), s.text(i), s.text(i + 1)} }

func (s statement) phrases() map[phrase]bool {
	all := map[phrase]bool{}
	for i := range s {
		all[s.phrase(i)] = true
	}
	return all
}

// keepDifferences protects the words that another version lacks, and those next to them.
func (s statement) keepDifferences(other statement) {
	theirs := other.phrases()
	for i := range s {
		s[i].kept = s[i].kept || !theirs[s.phrase(i)]
	}
}

func (s statement) differs() bool { return slices.ContainsFunc(s, func(w word) bool { return w.kept }) }

func (s statement) cutAll() {
	for i := range s {
		s[i].cut = true
	}
}

var clauseWords = []string{
	"SELECT", "INSERT", "UPDATE", "DELETE", "FROM", "INNER", "LEFT", "RIGHT", "FULL", "CROSS", "JOIN", "ON", "WHERE", "SET",
	"VALUES", "GROUP", "HAVING", "ORDER", "LIMIT", "OFFSET", "FOR", "LOCK", "RETURNING", "UNION",
}

// clause returns the words after the keyword at an index, up to the next clause of the same query.
func (s statement) clause(keyword int) statement {
	depth, end := s[keyword].depth, keyword+1
	for end < len(s) && s[end].depth >= depth && (s[end].depth > depth || !s.is(end, clauseWords...)) {
		end++
	}
	return s[keyword+1 : end]
}

// shortList is the most characters of a list or a condition that is not worth cutting.
const shortList = 24

func (s statement) isShort() bool { return utf8.RuneCountInString(s.String()) <= shortList }

// cutColumns cuts the plain columns of a list. A call or a subquery stays, because it may count rows or take a lock.
func (s statement) cutColumns() {
	if s.isShort() {
		return
	}
	from := 0
	for i := range len(s) + 1 {
		if i < len(s) && (s[i].text != "," || s[i].depth > s[0].depth) {
			continue
		}
		item, isOnly := s[from:i], from == 0 && i == len(s)
		if !isOnly && !item.differs() && !slices.ContainsFunc(item, func(w word) bool { return w.text == "(" }) {
			item.cutAll()
			if from > 1 && s[from-2].cut {
				s[from-1].cut = true // the comma between two cut columns
			}
		}
		from = i + 1
	}
}

func (s statement) cutSelectLists() {
	for i := range s {
		switch {
		case s.is(i, "SELECT") && s.is(i+1, "DISTINCT"):
			s.clause(i + 1).cutColumns()
		case s.is(i, "SELECT", "RETURNING"):
			s.clause(i).cutColumns()
		}
	}
}

func (s statement) cutInsertColumns() {
	for i := range s {
		if !s.is(i, "INTO") {
			continue
		}
		target := s.clause(i)
		open := slices.IndexFunc(target, func(w word) bool { return w.text == "(" })
		if last := len(target) - 1; open > 0 && target[last].text == ")" {
			target[open+1 : last].cutColumns()
		}
	}
}

// cutJoinConditions cuts each ON that only compares two columns. Any other may filter rows, as a WHERE does.
func (s statement) cutJoinConditions() {
	for i := range s {
		if !s.is(i, "ON") {
			continue
		}
		if on := s.clause(i); !on.isShort() && !on.differs() && joinsColumns.MatchString(on.String()) {
			s[i : i+1+len(on)].cutAll()
		}
	}
}

var joinsColumns = regexp.MustCompile(`^ ?\(?[^\s.']+\.[^\s']+ ?= ?[^\s.']+\.[^\s']+$`)

var plainName = regexp.MustCompile("^(\"[a-z_][a-z0-9_]*\"|`[a-z_][a-z0-9_]*`)$")

// unquoteNames removes the quotes of names in lower case. On MySQL, double quotes can also enclose a text, so it
// removes only a kind of quote that the statement puts around a table's name.
func (s statement) unquoteNames() {
	var quotes string
	for i, w := range s {
		if plainName.MatchString(w.text) && (s.is(i-1, "FROM", "JOIN", "INTO", "UPDATE") || s.text(i+1) == ".") {
			quotes += w.text[:1]
		}
	}
	for i, w := range s {
		if !plainName.MatchString(w.text) || !strings.Contains(quotes, w.text[:1]) {
			continue
		}
		if name := w.text[1 : len(w.text)-1]; !slices.Contains(clauseWords, strings.ToUpper(name)) {
			s[i].text = name
		}
	}
}

// cutClauses cuts what follows the first characters of each clause. Keywords, locking clauses, and the brackets that
// close around what is left stay.
func (s statement) cutClauses(length int) {
	used, locks := 0, false
	var brackets []bool // for each open one, whether it is cut
	for i := range s {
		w := &s[i]
		if s.is(i, clauseWords...) {
			used, locks = 0, s.is(i, "FOR", "LOCK") || s.is(i-1, "FOR", "KEY")
			continue
		}
		if !w.cut {
			used += utf8.RuneCountInString(w.space + w.text)
		}
		w.cut = w.cut || used > length && !locks && !w.kept
		if last := len(brackets) - 1; w.text == ")" && last >= 0 {
			w.cut, brackets = brackets[last], brackets[:last]
		} else if w.text == "(" {
			w.cut = w.cut && !s.is(i+1, "SELECT")
			brackets = append(brackets, w.cut)
		}
	}
}
