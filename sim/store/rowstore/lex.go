package rowstore

import (
	"database/sql/driver"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/memo"
)

// tokens are words and numbers, literals in single quotes (a quote within one is
// doubled), placeholders, and signs.
var tokens = regexp.MustCompile(`'(?:[^']|'')*'|\$\d+|[@A-Za-z_][@A-Za-z0-9_.]*|\d+|<=|>=|<>|!=|::|\|\||[-+*=<>(),?;]`)

// lex returns the tokens of a statement. Callers must not change them.
var lex = memo.Of(func(text string) []string { return tokens.FindAllString(text, -1) })

// parser reads one statement.
type parser struct {
	list []string
	next int
	args []driver.Value
	seen int // how many ? have been met
}

// syntaxError unwinds the parser.
type syntaxError string

func (p *parser) errorf(format string, args ...any) {
	panic(syntaxError(fmt.Sprintf(format, args...)))
}

// label returns the next token as it is written; it is empty at the end.
func (p *parser) label() string {
	if p.next == len(p.list) {
		return ""
	}
	return p.list[p.next]
}

// peek is like label, with words in upper case.
func (p *parser) peek() string { return strings.ToUpper(p.label()) }

// take reads the given words if all of them come next.
func (p *parser) take(words ...string) bool {
	end := p.next + len(words)
	if end > len(p.list) || !slices.EqualFunc(p.list[p.next:end], words, strings.EqualFold) {
		return false
	}
	p.next = end
	return true
}

// need reads words that must come next.
func (p *parser) need(words ...string) {
	if !p.take(words...) {
		p.errorf("%s expected before %q", strings.Join(words, " "), p.peek())
	}
}

// word reads any token as it is written.
func (p *parser) word() string {
	if p.next == len(p.list) {
		p.errorf("unexpected end of the statement")
	}
	p.next++
	return p.list[p.next-1]
}

// each reads items with commas between them.
func (p *parser) each(item func()) {
	for item(); p.take(","); {
		item()
	}
}

// bracketed reads items in brackets, with commas between them.
func bracketed[T any](p *parser, item func() T) (out []T) {
	p.need("(")
	p.each(func() { out = append(out, item()) })
	p.need(")")
	return out
}

// names reads names in brackets.
func (p *parser) names() []string { return bracketed(p, p.word) }
