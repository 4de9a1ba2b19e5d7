package script

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// A statement of SQL is not split into the tokens of the language. It is kept byte for byte, with its line
// breaks and the comments within it.

// statement is SQL as it is found in a file.
type statement struct {
	Word
	comments []string // those before and after it on the lines that it has taken
}

// takeStatement reads the SQL at a column of the current line, counted from 0. It returns the column at which
// the statement's last line, now the current one, goes on.
//
// A statement ends at a semicolon or at a suffix of the language. Otherwise it continues while a quote or a bracket
// is open, while it has only remarks, or while the next line is indented deeper than its first or begins a clause.
func (p *parser) takeStatement(col int) (st statement, next int) {
	text, depth := p.rest(), indentOf(p.input[p.n])
	var brackets []int
	var trailing []sqltext.Token
	from, to := -1, col
	onlyRemarks := false
	t := sqltext.Next(text, col)
	for ; t.Kind != sqltext.End; t = sqltext.Next(text, t.End) {
		if t.Kind == sqltext.Comment {
			trailing = append(trailing, t)
			continue
		}
		if len(brackets) == 0 && !onlyRemarks && !continues(text, to, t, depth) {
			trailing = nil // they are read as lines of their own
			break
		}
		if t.Is(";") || len(brackets) == 0 && isSuffix(text, t) {
			break
		}
		onlyRemarks = t.IsRemark() && (from < 0 || onlyRemarks)
		if from < 0 {
			from, st.comments = t.At, commentTexts(trailing)
		}
		trailing, to = nil, t.End
		if !p.checkToken(text, t, &brackets, from) {
			return st, p.giveUp()
		}
	}
	if len(brackets) > 0 {
		p.fail(p.posIn(text, brackets[len(brackets)-1]), "this bracket is not closed")
		return st, p.giveUp()
	}
	if from >= 0 {
		st.Word = Word{Text: text[from:to], Pos: p.posIn(text, from)}
	}
	if t.Kind != sqltext.End && continues(text, to, t, depth) { // it goes on with a semicolon or a suffix
		st.comments, to = append(st.comments, commentTexts(trailing)...), t.At
	}
	end := p.posIn(text, to)
	p.n = end.Line - 1
	return st, end.Col - 1
}

func commentTexts(comments []sqltext.Token) (out []string) {
	for _, c := range comments {
		out = append(out, strings.TrimRight(c.Text, " \t"))
	}
	return out
}

// rest returns the file from the current line on.
func (p *parser) rest() string {
	if p.starts == nil {
		p.text, p.starts = strings.Join(p.input, "\n"), []int{0}
		for _, line := range p.input {
			p.starts = append(p.starts, p.starts[len(p.starts)-1]+len(line)+1)
		}
	}
	return p.text[p.starts[p.n]:]
}

// hasMetSQL reports whether the lines that have been read contain SQL.
func (p *parser) hasMetSQL() bool { return p.starts != nil }

// posIn returns the position of an offset in the text of [parser.rest].
func (p *parser) posIn(text string, offset int) Pos {
	return Pos{Line: p.n + 1, Col: 1}.after(text[:offset])
}

// after returns the position that follows a text at p.
func (p Pos) after(text string) Pos {
	if i := strings.LastIndexByte(text, '\n'); i >= 0 {
		return Pos{Line: p.Line + strings.Count(text, "\n"), Col: len(text) - i}
	}
	return p.shift(len(text))
}

// clauses are the words with which formatters of SQL begin a line that they do not indent.
var clauses = strings.Fields("AND FOR FROM GROUP HAVING INNER INTO JOIN LEFT LIMIT OFFSET ON OR ORDER RETURNING SET UNION VALUES WHERE")

// continues reports whether a token is on the same line as the one that ends at last, on one that is indented
// deeper than depth, or begins a clause.
func continues(text string, last int, t sqltext.Token, depth int) bool {
	i := strings.LastIndexByte(text[last:t.At], '\n')
	return i < 0 || indentOf(text[last+i+1:]) > depth || slices.ContainsFunc(clauses, t.Is)
}

// tabWidth is the number of spaces that a tab counts as.
const tabWidth = 4

// indentOf returns the width of the white space that begins a line.
func indentOf(line string) (width int) {
	for _, r := range line {
		switch r {
		case ' ', '\u00a0':
			width++
		case '\u3000':
			width += 2
		case '\t':
			width += tabWidth - width%tabWidth
		default:
			return width
		}
	}
	return width
}

// isSuffix reports whether a token begins "or-continue" or "when variant=".
func isSuffix(text string, t sqltext.Token) bool {
	if t.Text != "or" && t.Text != "when" {
		return false
	}
	second := sqltext.Next(text, t.End)
	third := sqltext.Next(text, second.End)
	if t.Text == "or" {
		return second.Text == "-" && second.At == t.End && third.Kind == sqltext.Word
	}
	rest, _, _ := strings.Cut(text[third.End:], "\n")
	return second.Text == "variant" && third.Text == "=" && !strings.Contains(strings.ToUpper(rest), " THEN")
}

// checkToken checks a token of the statement that begins at from, and keeps track of its open brackets.
func (p *parser) checkToken(text string, t sqltext.Token, brackets *[]int, from int) bool {
	at, why := t.At, ""
	switch {
	case t.Kind == sqltext.Unclosed:
		why = "this quote or comment is not closed"
	case t.Kind == sqltext.Quoted && escapesQuote(t.Text):
		why = `write a quote within quotes twice, as in 'it''s': PostgreSQL and MySQL disagree about \'`
	case t.End-from > sqltext.MaxBytes:
		at, why = from, "the statement is longer than 20,000 bytes, or one of its quotes or brackets is not closed"
	case t.Is("(") && len(*brackets) == sqltext.MaxDepth:
		why = "more than 32 brackets are open"
	case t.Is("("):
		*brackets = append(*brackets, t.At)
	case t.Is(")") && len(*brackets) == 0:
		why = "this bracket closes nothing"
	case t.Is(")"):
		*brackets = (*brackets)[:len(*brackets)-1]
	}
	if why != "" {
		p.fail(p.posIn(text, at), "%s", why)
	}
	return why == ""
}

// escapesQuote reports whether MySQL would take a quote in the token for part of the text.
func escapesQuote(quoted string) bool {
	return quoted[0] != '$' && strings.Contains(strings.ReplaceAll(quoted, `\\`, ""), `\`+quoted[:1])
}

// giveUp moves to the end of the file, because nobody can tell where a broken statement ends.
func (p *parser) giveUp() (col int) {
	p.n, p.gaveUp = len(p.input)-1, true
	return len(p.input[p.n])
}

// continuationIndent returns the least indentation among the lines that continue a step's statement only
// by their indentation, or 0 if there are none.
func (st Step) continuationIndent() (least int) {
	if !st.IsSQL() {
		return 0
	}
	statement, open, end := st.Args[0].Text, 0, 0
	for n, t := range sqltext.Tokens(statement) {
		i := strings.LastIndexByte(statement[end:t.At], '\n')
		if n > 0 && i >= 0 && open == 0 && !slices.ContainsFunc(clauses, t.Is) {
			if width := indentOf(statement[end+i+1:]); least == 0 || width < least {
				least = width
			}
		}
		end = t.End
		if t.Is("(") {
			open++
		} else if t.Is(")") {
			open--
		}
	}
	return least
}
