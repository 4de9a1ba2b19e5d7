package script

import (
	"fmt"
	"strings"
)

// token is a word or a punctuation mark of a directive.
type token struct {
	text  string
	pos   Pos
	punct bool
	sql   bool // it is a whole statement
	row   int  // of its directive, from 0
}

// splitComment splits a line at a "#" that begins the line or follows white space. The "#" of SET#2
// starts no comment.
func splitComment(text string) (code, comment string) {
	for i := range len(text) {
		if text[i] == '#' && (i == 0 || isSpace(text[i-1])) {
			return text[:i], strings.TrimRight(text[i:], " \t")
		}
	}
	return text, ""
}

func isSpace(c byte) bool { return c == ' ' || c == '\t' }

// lex splits text, which starts at pos, into tokens. Punctuation is = != < <= > >= , ; and a colon
// before white space or at the end, so words can contain colons.
func lex(text string, pos Pos) []token {
	var out []token
	for i := 0; i < len(text); {
		if isSpace(text[i]) {
			i++
			continue
		}
		n := punctLen(text[i:])
		punct := n > 0
		for !punct && i+n < len(text) && !isSpace(text[i+n]) && punctLen(text[i+n:]) == 0 {
			n++
		}
		out = append(out, token{text: text[i : i+n], pos: pos.shift(i), punct: punct})
		i += n
	}
	return out
}

// punctLen returns the length of the punctuation at the start of s, or 0.
func punctLen(s string) int {
	switch s[0] {
	case '=', ',', ';':
		return 1
	case '<', '>', '!':
		if strings.HasPrefix(s[1:], "=") {
			return 2
		}
		if s[0] != '!' {
			return 1
		}
	case ':':
		if len(s) == 1 || isSpace(s[1]) {
			return 1
		}
	}
	return 0
}

// isKeyword reports whether the token is a given word of SQL, in any case.
func (t token) isKeyword(word string) bool { return strings.EqualFold(t.text, word) }

// describe names the token for an error message.
func (t token) describe() string {
	if t.text == "" {
		return "nothing"
	}
	if t.sql {
		return "an SQL statement"
	}
	return fmt.Sprintf("%q", t.text)
}
