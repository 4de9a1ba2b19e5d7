// Package sqlscan splits SQL into tokens, so that literals, quoted names and comments are not taken for code.
// It follows the chapters on lexical structure in the manuals of PostgreSQL, MySQL, MariaDB and SQLite.
package sqlscan

import (
	"regexp"
	"strings"
)

// Token is a word, a literal or quoted name with its quotes, a marker such as {lock}, or one other character.
type Token struct {
	Text string
	At   int // the offset in bytes
}

// Readings returns the tokens of text, without its comments, for each way in which a server may read it.
// That depends on the server's settings and version. The family is a dialect.Kind.
//
// A reading that ends inside a quote or comment, or has a backslash outside them, is a syntax error. It is
// left out unless all are. The reading of a server with default settings comes first.
func Readings(family, text string) [][]Token {
	var complete, broken [][]Token
	for _, s := range scanners(family, text) {
		if s.scan(text) && !hasStrayBackslash(s.tokens) {
			complete = append(complete, s.tokens)
		} else {
			broken = append(broken, s.tokens)
		}
	}
	if complete == nil {
		return broken
	}
	return complete
}

// hasStrayBackslash allows only MySQL's \N, which means NULL.
func hasStrayBackslash(tokens []Token) bool {
	for i, t := range tokens {
		if t.Text == `\` && (i+1 == len(tokens) || tokens[i+1].Text != "N") {
			return true
		}
	}
	return false
}

// scanner reads a text as a server with certain settings does.
type scanner struct {
	postgres, mysql bool
	escapesIn       string // the quotes in which a backslash escapes the next character
	runsComments    bool   // MySQL's /*! … */ is code, as it is if the server has the version that it names

	tokens    []Token
	inComment bool // within a comment that is code
	inEscaped bool // the previous token is the E, or a part, of PostgreSQL's E'…'
}

// scanners returns a scanner for each combination of the settings that matter to text.
func scanners(family, text string) []scanner {
	stock := scanner{postgres: family == "postgres", mysql: family == "mysql"}
	escapes := []string{""}
	if strings.Contains(text, `\`) {
		if stock.postgres {
			escapes = []string{"", `'`} // standard_conforming_strings on and off
		} else if stock.mysql {
			escapes = []string{`'"`, `'`, ""} // the default, ANSI_QUOTES and NO_BACKSLASH_ESCAPES
		}
	}
	var all []scanner
	for _, quotes := range escapes {
		s := stock
		s.escapesIn = quotes
		all = append(all, s)
		if s.mysql && strings.Contains(text, "/*") {
			s.runsComments = true
			all = append(all, s)
		}
	}
	return all
}

// unclosed is the length of a quote or comment that does not end.
const unclosed = -1

// scan collects the tokens, and reports whether all quotes and comments end.
func (s *scanner) scan(text string) bool {
	s.tokens = make([]Token, 0, len(text)/4)
	for at := 0; at < len(text); {
		n := s.skip(text[at:])
		if n == 0 {
			n = s.token(text[at:])
			if n > 0 {
				s.tokens = append(s.tokens, Token{text[at : at+n], at})
			}
		}
		if n == unclosed {
			return false
		}
		at += n
	}
	return true
}

var (
	codeComment = regexp.MustCompile(`^/\*M?!\d*`)
	dollarQuote = regexp.MustCompile(`^\$(?:[A-Za-z_[:^ascii:]][\w[:^ascii:]]*)?\$`)
)

// skip returns the length of the space or comment at the start of text, or 0 if there is none.
func (s *scanner) skip(text string) int {
	const byteOrderMark = "\ufeff"
	switch {
	case text[0] <= ' ':
		return 1
	case !s.postgres && !s.mysql && strings.HasPrefix(text, byteOrderMark):
		return len(byteOrderMark)
	case s.mysql && text[0] == '#', strings.HasPrefix(text, "--") && (!s.mysql || len(text) == 2 || text[2] <= ' '):
		n := 1
		for n < len(text) && text[n] != '\n' && (text[n] != '\r' || !s.postgres) {
			n++
		}
		return n
	case s.inComment && strings.HasPrefix(text, "*/"):
		s.inComment = false
		return len("*/")
	case !strings.HasPrefix(text, "/*"):
		return 0
	case !s.mysql || !codeComment.MatchString(text):
		return blockComment(text, s.postgres)
	case s.runsComments:
		s.inComment = true
		return len(codeComment.FindString(text))
	}
	return blockComment(text, true)
}

func blockComment(text string, nests bool) int {
	depth := 1
	for i := len("/*"); i+1 < len(text); i++ {
		if text[i:i+2] == "*/" {
			depth--
			i++
		} else if nests && text[i:i+2] == "/*" {
			depth++
			i++
		}
		if depth == 0 {
			return i + 1
		}
	}
	return unclosed
}

// token returns the length of the token at the start of text.
func (s *scanner) token(text string) int {
	c, escaped := text[0], s.inEscaped
	s.inEscaped = s.postgres && (escaped && c == '\'' || strings.HasPrefix(text, "E'") || strings.HasPrefix(text, "e'"))
	switch {
	case c == '\'' && escaped:
		return quoted(text, c, true)
	case c == '\'', c == '"', c == '`' && !s.postgres:
		return quoted(text, c, strings.IndexByte(s.escapesIn, c) >= 0)
	case c == '[' && !s.postgres: // MariaDB has these quotes with sql_mode=MSSQL
		return quoted(text, ']', false)
	case c == '$' && s.postgres && dollarQuote.MatchString(text):
		tag := dollarQuote.FindString(text)
		body, _, closed := strings.Cut(text[len(tag):], tag)
		if !closed {
			return unclosed
		}
		return len(body) + 2*len(tag)
	case c == '{':
		if n := 1 + word(text[1:]); strings.HasPrefix(text[n:], "}") {
			return n + 1
		}
	}
	return max(1, word(text))
}

// quoted returns the length of a literal or name up to its closing quote. A doubled quote does not close it.
func quoted(text string, quote byte, escapes bool) int {
	for i := 1; i < len(text); i++ {
		switch {
		case text[i] == '\\' && escapes, text[i] == quote && i+1 < len(text) && text[i+1] == quote:
			i++
		case text[i] == quote:
			return i + 1
		}
	}
	return unclosed
}

// word returns the length of the keyword, name, number or $1 at the start of text.
func word(text string) int {
	for i := range len(text) {
		c := text[i]
		letter := 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || c >= 0x80
		if !letter && (c < '0' || c > '9') && c != '_' && c != '$' {
			return i
		}
	}
	return len(text)
}
