package script

import (
	"fmt"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/base/suggest"
)

// Parse reads a scenario. The file name is only used in messages. The error is
// an [Errors] with everything that is wrong; the scenario is nil then.
func Parse(file string, src []byte) (*Scenario, error) {
	sc, draft := parseDraft(file, src)
	if draft != nil {
		return nil, draft.Errors
	}
	return sc, nil
}

// Draft is the error of [ParseFile] for a file with mistakes. It keeps what could be read of the file.
type Draft struct {
	Errors
	parser *parser // nil if the mistakes leave a variant's database or tables unknown
}

// Unwrap returns the mistakes, for errors.As.
func (d *Draft) Unwrap() error { return d.Errors }

// parseDraft returns either a scenario or a draft.
func parseDraft(file string, src []byte) (*Scenario, *Draft) {
	p, errs := readLines(file, src)
	if errs != nil {
		return nil, &Draft{Errors: errs}
	}
	var readable *parser
	if !p.gaveUp {
		if p.parsed("store", "param", "variant", "sql") {
			readable = p
		}
		p.validate()
	}
	if len(p.errs) > 0 {
		return nil, &Draft{p.errs.sorted(), readable}
	}
	p.scn.replaceCommands()
	return p.scn, nil
}

// readLines parses each line, without the checks that span several.
func readLines(file string, src []byte) (*parser, Errors) {
	lines, err := splitSource(file, src)
	if err != nil {
		return nil, err
	}
	p := &parser{
		scn:    &Scenario{File: file, ID: Printable(file), source: src},
		input:  lines,
		seen:   map[string]bool{},
		broken: map[string]bool{},
	}
	for p.n < len(p.input) {
		p.line()
	}
	return p, nil
}

// parser turns lines into a Scenario. It continues after an error, to report all of them.
type parser struct {
	scn   *Scenario
	input []string
	n     int // index in input of the next line
	errs  Errors

	text   string // input as one text, once SQL needs it
	starts []int  // of its lines
	gaveUp bool   // it has skipped the rest of the file

	seen   map[string]bool // directives that occurred
	broken map[string]bool // directives with a line that could not be read
	roster *roster         // of the whole file, once that is known
	refs   []paramRef
	uses   []use

	variables map[string]bool // those that the client being read has set so far
	inGroup   bool            // that client is a group
	assigned  []Word          // the variables of all clients, each where its client first sets it

	when       []Word   // the condition of the client being read
	statements []Schema // the steps of SQL without a mistake, even if another step of their client has one
}

// paramRef is an occurrence of $name.
type paramRef struct {
	name string
	pos  Pos
	typ  Type
	what string
	// least is the shortest duration allowed there.
	least time.Duration
}

// use is an occurrence of a name that is defined on another line.
type use struct {
	kind useKind
	name Word
}

type useKind string

const (
	useClient    useKind = "client"
	useStore     useKind = "store"
	useActor     useKind = "client or store"
	useResource  useKind = "resource"
	useValue     useKind = "resource or rule"
	useLane      useKind = "client, store or resource"
	useVariant   useKind = "variant"
	useCommand   useKind = "command"
	useLock      useKind = "lock"
	useInvariant useKind = "invariant"
)

func (p *parser) fail(pos Pos, format string, args ...any) {
	p.errs = append(p.errs, Error{File: p.scn.File, Pos: pos, Msg: fmt.Sprintf(format, args...)})
}

// maxSuggestions is the number of mistakes after which the parser stops suggesting
// words, which is slow.
const maxSuggestions = 100

// unknown reports an unknown word.
func (p *parser) unknown(pos Pos, what, word string, known []string) {
	if len(p.errs) >= maxSuggestions {
		p.fail(pos, "unknown %s %q", what, word)
		return
	}
	p.fail(pos, "%s", unknown(what, word, known))
}

// similar returns the suggestion for a misspelt word, to append to a message, or "".
func (p *parser) similar(word string, known []string) string {
	if len(p.errs) >= maxSuggestions {
		return ""
	}
	return suggest.DidYouMean(word, known)
}

// line reads the next line with its continuation rows or its body.
func (p *parser) line() {
	text := normalize(p.input[p.n])
	trimmed := strings.Trim(text, " \t")
	switch {
	case trimmed == "" || trimmed[0] == '#' || strings.HasPrefix(trimmed, "--"):
		p.n++
		p.scn.lines = append(p.scn.lines, line{comment: trimmed})
	case isSpace(text[0]) && findDirective(firstWord(text)) == nil:
		p.n++
		p.strayLine()
	default:
		p.directive()
	}
}

// strayLine reports the indented line before p.n. In a file with SQL, it also skips those that follow.
func (p *parser) strayLine() {
	if !p.hasMetSQL() {
		p.fail(Pos{Line: p.n, Col: 1}, `a line that starts with white space goes on with a client whose line before ends in ";" or ":"`)
		return
	}
	advice := `if this is a new step, end the one before it with ";"; if it continues a statement, indent it deeper`
	if p.n > 1 && strings.TrimSpace(p.input[p.n-2]) == "" {
		advice = "an empty line ends a client: remove the one above"
	}
	p.fail(Pos{Line: p.n, Col: 1}, "%s", advice)
	for p.broken["client"] = true; p.n < len(p.input) && p.indented() && !p.beginsDirective(MaxLine); {
		p.n++
	}
}

func firstWord(line string) string {
	line = strings.TrimLeft(line, " \t")
	return line[:strings.IndexAny(line+" ", " \t")]
}

func (p *parser) directive() {
	mistakes := len(p.errs)
	src := p.readRows(firstWord(normalize(p.input[p.n])))
	d := findDirective(src.name.Text)
	if d == nil {
		p.misspelt(&src)
		return
	}
	p.order(d, src.name.Pos)
	p.doubtComment(src)
	p.seen[d.Name] = true
	before, from := *p.scn, d.count(p.scn)
	if d.Name == "trace" {
		p.readBody(&src)
	}
	if len(p.errs) == mistakes {
		d.parse(p, src)
	}
	if len(p.errs) > mistakes {
		p.broken[d.Name] = true
		*p.scn = before // half a line would only cause more errors
		return
	}
	p.scn.lines = append(p.scn.lines, line{directive: d.Name, from: from, to: d.count(p.scn), rows: src.layout(p.scn)})
}

// misspelt reports an unknown directive and skips its rows. The directive that was
// probably meant counts as present but unreadable.
func (p *parser) misspelt(src *source) {
	p.unknown(src.name.Pos, "directive", src.name.Text, directiveNames())
	if meant, ok := suggest.Nearest(src.name.Text, directiveNames()); ok {
		p.seen[meant], p.broken[meant] = true, true
	}
	if p.n < len(p.input) && isFence(p.input[p.n]) {
		p.readBody(src)
	}
	for p.n < len(p.input) && p.indented() {
		p.n++
	}
}

// order checks that the directive is allowed at this position.
func (p *parser) order(d *directive, pos Pos) {
	switch {
	case d.once && p.seen[d.Name]:
		p.fail(pos, "a second %q line: there can be only one", d.Name)
	case d.Name == "title" && len(p.seen) > 0:
		p.fail(pos, "the title has to be the first directive")
	case d.Name != "trace" && p.seen["trace"]:
		p.fail(pos, "only traces can follow a trace: move this line up")
	}
}
