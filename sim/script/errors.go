package script

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/base/suggest"
)

// maxShown is the most errors that one message lists.
const maxShown = 20

// Error is one mistake in a scenario file.
type Error struct {
	File string
	Pos  Pos
	Msg  string
}

// Error returns "file:line:col: message", with the file's name passed through [Printable].
func (e Error) Error() string {
	return fmt.Sprintf("%s:%d:%d: %s", Printable(e.File), e.Pos.Line, e.Pos.Col, e.Msg)
}

// Errors lists the mistakes of one file by position. Every error of [Parse] has this type.
type Errors []Error

// Error returns one line for each of the first 20 mistakes, and then counts the rest.
func (e Errors) Error() string {
	shown := e[:min(len(e), maxShown)]
	rows := slicex.Map(shown, Error.Error)
	if more := len(e) - len(shown); more > 0 {
		rows = append(rows, fmt.Sprintf("and %d more", more))
	}
	return strings.Join(rows, "\n")
}

// Unwrap returns the single errors, for errors.As.
func (e Errors) Unwrap() []error { return slicex.Map(e, func(one Error) error { return one }) }

// With returns the mistakes of both lists, in the order of the file.
func (e Errors) With(more Errors) Errors { return slices.Concat(e, more).sorted() }

// sorted puts the mistakes in the order of the file and drops repetitions.
func (e Errors) sorted() Errors {
	slices.SortStableFunc(e, func(a, b Error) int { return a.Pos.compare(b.Pos) })
	return slices.Compact(e)
}

func (p Pos) compare(q Pos) int {
	return cmp.Or(cmp.Compare(p.Line, q.Line), cmp.Compare(p.Col, q.Col))
}

// shift returns the position n bytes further on the same line.
func (p Pos) shift(n int) Pos { return Pos{Line: p.Line, Col: p.Col + n} }

// maxListed is the most known words that a message lists.
const maxListed = 12

// unknown returns the message for an unknown word. It suggests the nearest known word, or lists them
// all if they are few.
func unknown(what, word string, known []string) string {
	msg := fmt.Sprintf("unknown %s %q", what, word)
	if near := suggest.DidYouMean(word, known); near != "" {
		return msg + near
	}
	switch {
	case len(known) == 0:
		return msg + ": there is none"
	case len(known) <= maxListed:
		return msg + ": known: " + strings.Join(known, ", ")
	}
	return msg
}

// Doubts returns warnings about a valid file that probably does not mean what its author intended.
func (s *Scenario) Doubts() Errors { return slices.Clone(s.doubts) }

func (p *parser) doubt(pos Pos, format string, args ...any) {
	p.scn.doubts = append(p.scn.doubts, Error{File: p.scn.File, Pos: pos, Msg: fmt.Sprintf(format, args...)})
}

var ticketNumber = regexp.MustCompile(`^#\d+`)

// doubtComment notes a number such as #42 that cuts a title or a narration short.
func (p *parser) doubtComment(src source) {
	number := ticketNumber.FindString(src.comments[0])
	if number != "" && slices.Contains([]string{"title", "tell", "ask", "puzzle"}, src.name.Text) {
		p.doubt(src.pos.shift(len(src.rest)), "%s starts a comment, so the text ends before it: write (%[1]s) to keep it", number)
	}
}

// doubtQuote notes a key that begins with a quotation mark.
func (p *parser) doubtQuote(key Word) {
	if strings.IndexAny(key.Text, `"'“`) == 0 {
		p.doubt(key.Pos, "the key is %s, with its quotation mark: keys take no quotes, and a space separates two keys", key.Text)
	}
}
