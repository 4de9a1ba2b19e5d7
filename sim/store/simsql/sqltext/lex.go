// Package sqltext is simulator machinery: it splits SQL into tokens, without knowing its grammar. The scenario
// parser uses it to find the end of a statement, the built-in database to parse one, and a real database to
// replace its variables.
package sqltext

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/lockstep-sim/lockstep/base/memo"
	"github.com/lockstep-sim/lockstep/base/textfile"
)

// Kind is the class of a token.
type Kind int

// The kinds of token.
const (
	End         Kind = iota // of the text
	Word                    // a keyword or a name
	Number                  // digits, perhaps with a fraction or letters
	Quoted                  // in ', ", ` or PostgreSQL's $$
	Variable                // $name
	Placeholder             // ? or $1
	Sign                    // an operator or punctuation
	Comment                 // from -- or # to the end of the line
	Block                   // a comment in /* and */
	Unclosed                // a quote or a block that the text does not close
)

// Token is a piece of SQL. At and End are its offsets in bytes.
type Token struct {
	Kind Kind
	// Text has ASCII in place of full-width characters, except within quotes and comments.
	Text    string
	At, End int
}

// Is reports whether the token is a given word, in any case, or a given sign.
func (t Token) Is(text string) bool {
	return len(t.Text) == len(text) && strings.EqualFold(t.Text, text)
}

// DollarQuote is a regular expression for PostgreSQL's quotes $$ and $tag$.
const DollarQuote = `\$(?:[A-Za-z_]\w*)?\$`

var (
	dollarQuote = regexp.MustCompile("^" + DollarQuote)
	longSigns   = []string{"<=>", "<=", ">=", "<>", "!=", "::", "||", "<<", ">>", "--"}
)

// Next returns the first token at or after an offset.
func Next(text string, at int) Token {
	at = skip(text, at, unicode.IsSpace)
	rest := text[at:]
	raw := func(kind Kind, length int) Token { return Token{kind, rest[:length], at, at + length} }
	narrowed := func(kind Kind, end int) Token { return Token{kind, textfile.Narrow(text[at:end]), at, end} }
	enclosed := func(kind Kind, open, closing string) Token {
		if n := strings.Index(rest[len(open):], closing); n >= 0 {
			return raw(kind, len(open)+n+len(closing))
		}
		return raw(Unclosed, len(rest))
	}
	first, size := utf8.DecodeRuneInString(rest)
	switch c := textfile.NarrowRune(first); {
	case rest == "":
		return raw(End, 0)
	case beginsComment(text, at):
		line, _, _ := strings.Cut(rest, "\n")
		return raw(Comment, len(line))
	case strings.HasPrefix(rest, "/*"):
		return enclosed(Block, "/*", "*/")
	case first == '\'' || first == '"' || first == '`':
		return raw(quoted(rest))
	case first == '$' && dollarQuote.MatchString(rest):
		return enclosed(Quoted, dollarQuote.FindString(rest), dollarQuote.FindString(rest))
	case c == '$' && skip(text, at+size, unicode.IsDigit) > at+size, c == '?':
		return narrowed(Placeholder, skip(text, at+size, unicode.IsDigit))
	case c == '$':
		return narrowed(Variable, skip(text, at+size, inName))
	case unicode.IsDigit(c):
		return narrowed(Number, skip(text, at, func(r rune) bool { return inName(r) || r == '.' }))
	case c == '@': // a variable of MySQL
		return narrowed(Word, skip(text, at, func(r rune) bool { return inName(r) || r == '@' || r == '.' }))
	case inName(c):
		return narrowed(Word, skip(text, at, func(r rune) bool { return inName(r) || r == '$' }))
	}
	for _, sign := range longSigns {
		if strings.HasPrefix(rest, sign) {
			return raw(Sign, len(sign))
		}
	}
	return narrowed(Sign, at+size)
}

func inName(r rune) bool { return r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r) }

// skip returns the offset of the first character from at on that does not match.
func skip(text string, at int, matches func(rune) bool) int {
	for i, r := range text[at:] {
		if !matches(textfile.NarrowRune(r)) {
			return at + i
		}
	}
	return len(text)
}

// beginsComment leaves out what one of the databases takes for an operator: MySQL's n--1, and PostgreSQL's #>.
func beginsComment(text string, at int) bool {
	if rest, ok := strings.CutPrefix(text[at:], "--"); ok {
		return strings.IndexAny(rest, "0123456789$(") != 0
	}
	before, _ := utf8.DecodeLastRuneInString(text[:at])
	return text[at] == '#' && unicode.IsSpace(before) && !strings.HasPrefix(text[at:], "#>")
}

// quoted measures the quotation at the start of text. Within it, a quote is written twice.
func quoted(text string) (Kind, int) {
	for i := 1; i < len(text); i++ {
		if text[i] != text[0] {
			continue
		}
		i++
		if i == len(text) || text[i] != text[0] {
			return Quoted, i
		}
	}
	return Unclosed, len(text)
}

// IsDecimal reports whether a text is a number with digits on both sides of a point, such as -12.50.
var IsDecimal = regexp.MustCompile(`^-?[0-9]+\.[0-9]+$`).MatchString

// Unquoted returns the content of a token in ', " or `.
func (t Token) Unquoted() string {
	quote := t.Text[:1]
	return strings.ReplaceAll(t.Text[1:len(t.Text)-1], quote+quote, quote)
}

// IsRemark reports whether the token is a [Block] that all servers skip. MySQL runs /*!, MariaDB runs /*M!, /*+ is a
// hint, and only PostgreSQL nests comments.
func (t Token) IsRemark() bool {
	if t.Kind != Block {
		return false
	}
	body := t.Text[len("/*"):]
	return !strings.HasPrefix(body, "!") && !strings.HasPrefix(body, "M!") && !strings.HasPrefix(body, "+") &&
		!strings.Contains(body, "/*")
}

// Tokens returns the tokens of a statement, without those of the kind [Comment], and without the remarks before its
// first word. Callers must not change them.
var Tokens = memo.Of(func(text string) (out []Token) {
	for t := Next(text, 0); t.Kind != End; t = Next(text, t.End) {
		if t.Kind != Comment && (out != nil || !t.IsRemark()) {
			out = append(out, t)
		}
	}
	return out
})
