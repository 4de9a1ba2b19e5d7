package script

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
)

// source is the text of one directive.
type source struct {
	name Word
	// rest is the first row after the name, without its comment. It starts at pos.
	rest   string
	pos    Pos
	labels []string // those that rest hides
	// toks are the tokens of all rows; only clients can have more than one row.
	toks     []token
	comments []string
	// body holds the lines between the fences of a trace.
	body []string
}

// cursor reads the tokens of all rows.
func (src source) cursor(p *parser) *cursor { return p.cursor(src.toks, src.pos) }

// layout returns the comment and, for a client, the number of steps of each row.
func (src source) layout(s *Scenario) []row {
	out := slicex.Map(src.comments, func(c string) row { return row{comment: c} })
	if src.name.Text == "client" {
		for _, st := range s.Clients[len(s.Clients)-1].Steps {
			out[st.Verb.Pos.Line-src.name.Pos.Line].steps++
		}
	}
	return out
}

// firstRow takes the next line of the input as the start of a directive.
func (p *parser) firstRow() source {
	isClient := firstWord(normalize(p.input[p.n])) == "client"
	indented, comment, labels, start := p.takeRow(isClient)
	code := strings.TrimLeft(indented, " \t")
	start = start.shift(len(indented) - len(code))
	n := strings.IndexAny(code+" ", " \t")
	return source{
		name: Word{Text: code[:n], Pos: start},
		rest: code[n:], pos: start.shift(n), labels: labels,
		comments: []string{comment},
	}
}

// readRows splits the first row into tokens. If the directive can be continued, it also reads each
// indented row that follows a row ending in ";" or ":". So no step spans two rows.
func (p *parser) readRows(src *source, continued bool) {
	src.addRow(src.rest, src.labels, src.pos)
	for continued && src.open() && p.n < len(p.input) && p.indented() {
		code, comment, labels, pos := p.takeRow(true)
		src.addRow(code, labels, pos)
		src.comments = append(src.comments, comment)
	}
}

// takeRow consumes the next line and splits off its comment. In a client's row it also hides the labels.
func (p *parser) takeRow(ofClient bool) (code, comment string, labels []string, pos Pos) {
	text := p.input[p.n]
	if ofClient {
		text, labels = hideLabels(text)
	}
	code, comment = splitComment(normalize(text))
	p.n++
	pos = Pos{Line: p.n, Col: 1}
	if len(code) > MaxLine {
		p.fail(pos.shift(MaxLine), "the line is longer than 1,000 bytes")
		code = code[:MaxLine]
	}
	return code, comment, labels, pos
}

func (src *source) addRow(code string, labels []string, pos Pos) {
	toks := lex(code, pos)
	showLabels(toks, labels)
	src.toks = append(src.toks, toks...)
}

// open reports whether the last token is ";" or ":".
func (src source) open() bool {
	last := len(src.toks) - 1
	return last >= 0 && src.toks[last].punct && slices.Contains([]string{";", ":"}, src.toks[last].text)
}

// indented reports whether the next line starts with white space and is not
// blank.
func (p *parser) indented() bool {
	text := normalize(p.input[p.n])
	return text != "" && isSpace(text[0]) && strings.Trim(text, " \t") != ""
}
