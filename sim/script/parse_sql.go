package script

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/base/textfile"
	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// findSQL looks at a row from its start, or from the end of a statement in it. It returns the offset at which
// the next statement begins, or -1, and that of a comment after "--", or the length of the text.
func findSQL(directive, text string, fromStart bool) (sql, remark int) {
	if directive != "client" && directive != "sql" && directive != "rule" {
		return -1, len(text)
	}
	code, _ := hideLabels(text[:min(len(text), widestLine)])
	code, _ = splitComment(narrowInPlace(code))
	toks := lex(code, Pos{})
	colon := strings.IndexByte(code, ':')
	switch {
	case !fromStart:
	case directive == "sql":
		return toks[0].pos.Col + len(toks[0].text), len(text)
	case colon < 0:
		return -1, len(text)
	case directive == "rule":
		_, size := utf8.DecodeRuneInString(text[colon:])
		return colon + size, len(text)
	default:
		toks = toks[slices.IndexFunc(toks, func(t token) bool { return t.punct && t.text == ":" })+1:]
	}
	for i := 0; i < len(toks); i++ {
		i += prefixLength(toks[i:])
		for j := i; j < len(toks) && (j == i || directive != "client" || toks[j-1].text == "or-continue"); j++ {
			if at := toks[j].pos.Col; sqltext.Next(text, at).Kind == sqltext.Comment {
				return -1, at
			}
		}
		if i < len(toks) && directive == "client" && beginsSQL(text[toks[i].pos.Col:]) {
			return toks[i].pos.Col, len(text)
		}
		for i < len(toks) && toks[i].text != ";" {
			i++
		}
	}
	return -1, len(text)
}

// narrowInPlace replaces full-width spaces and signs by ASCII, and pads them with spaces to keep all offsets.
func narrowInPlace(text string) string {
	var out strings.Builder
	for _, r := range text {
		if c := textfile.NarrowRune(r); c != r && strings.ContainsRune(" ;:,=<>#", c) {
			fmt.Fprintf(&out, "%-*c", utf8.RuneLen(r), c)
		} else {
			out.WriteRune(r)
		}
	}
	return out.String()
}

// prefixLength returns how many tokens of a step precede its verb; see [cursor.prefixes].
func prefixLength(toks []token) (n int) {
	for n+1 < len(toks) {
		switch word := toks[n].text; {
		case strings.HasPrefix(word, "/*"):
			return n
		case assignmentLength(toks[n:]) > 0:
			return n + assignmentLength(toks[n:])
		case word == "at" || word == "after":
			n += 2
		case word == "if" && n+3 < len(toks) && toks[n+2].isKeyword("IS") && toks[n+3].isKeyword("NOT"):
			n += 5
		case word == "if":
			n += 4
		default:
			return n
		}
	}
	return min(n, len(toks))
}

// beginsSQL reports whether a step is a statement. A comment before its verb can go on in the next line.
func beginsSQL(text string) bool {
	return strings.HasPrefix(text, "/*") || sqlVerb(text) != verbs.Unknown
}

// sqlVerb returns the verb of the statement that begins a text, or [verbs.Unknown].
func sqlVerb(text string) *verbs.Verb {
	first := sqltext.Next(text, 0)
	for first.IsRemark() || first.Kind == sqltext.Comment {
		first = sqltext.Next(text, first.End)
	}
	second := sqltext.Next(text, first.End)
	if second.Is("-") && second.At == first.End { // such as "set-up"
		return verbs.Unknown
	}
	return verbs.OfSQL(first.Text, second.Text)
}

var quotedMember = regexp.MustCompile(`^'.*\$i\b`)

// sql reads a statement, and notes its references to parameters.
func (c *cursor) sql() Word {
	t := c.peek()
	if !t.sql {
		c.expected("an SQL statement")
		return Word{}
	}
	c.next()
	c.noPlaceholder(t)
	for _, part := range sqltext.Tokens(t.text) {
		switch name := part.Text[1:]; {
		case part.Kind == sqltext.Placeholder && name != "", part.Kind == sqltext.Variable && name == "":
			c.fail(t.pos.after(t.text[:part.At]), "write a value, a $variable or a $parameter in place of %s", part.Text)
		case part.Kind == sqltext.Quoted && c.p.inGroup && quotedMember.MatchString(part.Text):
			c.p.doubt(t.pos.after(t.text[:part.At]), "$i is not replaced within quotes, so all members send the same text: write $i alone")
		case part.Kind != sqltext.Variable, c.p.variables[name], name == "i" && c.p.inGroup:
		case name == "i":
			c.fail(t.pos.after(t.text[:part.At]), `$i is the number of a group's member, as in "client A[2]"`)
		default:
			c.p.refs = append(c.p.refs, paramRef{name: name, pos: t.pos.after(t.text[:part.At]), typ: typeText, what: aNumber})
		}
	}
	return Word{Text: t.text, Pos: t.pos}
}

// sqlStep reads a step that is a statement.
func (c *cursor) sqlStep(st *Step) {
	v := sqlVerb(c.peek().text)
	if v == verbs.Unknown {
		c.fail(c.peek().pos, `only a plain /* comment */ can begin a step, and the first word of a statement must follow it: `+
			`write "#" for other comments`)
		return
	}
	w := c.sql()
	st.Verb, st.Args = Word{Text: v.Name, Pos: w.Pos}, []Value{Value(w)}
	if c.more() {
		st.Flags = []Word{c.oneOf("word after a statement", v.Flags)}
	}
	c.finish()
	if !c.failed {
		w.Text = withMember(w.Text, 1)
		c.p.statements = append(c.p.statements, Schema{Statement: w, When: c.p.when})
	}
}

// VariantSQL is the SQL of one variant.
type VariantSQL struct {
	Store      string
	Params     map[string]string
	Schema     []Word
	Statements []Word // the queries of the rules, and then the steps; $i is 1 in them
}

// SQL returns the SQL that can be read despite the mistakes. It returns nothing if they leave a variant's database
// or tables unknown.
func (d *Draft) SQL() (all []VariantSQL) {
	p := d.parser
	if p == nil {
		return nil
	}
	statement := func(line Schema) Word { return line.Statement }
	for v, params := range p.scn.variantParams(nil) {
		store, _ := p.scn.SQLStoreOf(v.Name.Text, params) // Parse reports the error
		if store == "" {
			continue
		}
		queries := slicex.Map(p.scn.Rules, func(r Rule) Word { return r.Query })
		steps := slicex.Filter(p.statements, func(step Schema) bool { return Applies(step.When, v.Name.Text) })
		schema := slicex.Map(p.scn.SchemaOf(v.Name.Text), statement)
		all = append(all, VariantSQL{store, params, schema, append(queries, slicex.Map(steps, statement)...)})
	}
	return all
}

var aboutSession = regexp.MustCompile(`^(BEGIN|START|COMMIT|END|ROLLBACK|SAVEPOINT|SET|USE|LOCK|UNLOCK)\b`)

func (p *parser) schema(src source) {
	c := src.cursor(p)
	line := Schema{Statement: c.sql()}
	if outline := sqltext.Outline(line.Statement.Text); aboutSession.MatchString(outline) || sqltext.Locks.MatchString(outline) {
		c.fail(line.Statement.Pos, `an "sql" line only creates and fills tables: make this statement a step of a client`)
	}
	c.accept(";")
	line.When = c.when()
	c.accept(";")
	if c.more() {
		c.fail(c.peek().pos, `unexpected %s: each statement needs an "sql" line of its own`, c.peek().describe())
	}
	p.scn.Schema = append(p.scn.Schema, line)
}

var isQuery = regexp.MustCompile(`^(SELECT|WITH)\b`)

func (p *parser) rule(src source) {
	c := src.cursor(p)
	if slices.IndexFunc(src.toks, func(t token) bool { return t.sql }) < 1 {
		p.fail(c.peek().pos, `expected a rule such as "one-invoice <= 1: SELECT count(*) FROM invoices"`)
		return
	}
	r := Rule{Name: c.name("the name of a rule"), Op: c.operator()}
	if t := c.peek(); sqltext.IsDecimal(t.text) {
		c.fail(t.pos, `the limit of a rule is a whole number: write "%s 0", and subtract %s in the query`, r.Op, t.text)
	}
	r.Limit = c.value(TypeInteger, "a whole number")
	c.need(":")
	r.Query = c.sql()
	outline := sqltext.Outline(r.Query.Text)
	if !isQuery.MatchString(outline) || sqltext.LocksRows.MatchString(outline) || sqltext.Locks.MatchString(outline) {
		c.fail(r.Query.Pos, "the query of a rule is a SELECT that takes no lock")
	}
	if slices.Contains(names(Invariants()), r.Name.Text) {
		c.fail(r.Name.Pos, "%q is a built-in invariant: choose another name", r.Name.Text)
	}
	c.accept(";")
	if c.is("when") {
		c.fail(c.peek().pos, "a rule applies to all variants")
	}
	c.finish()
	p.scn.Rules = append(p.scn.Rules, r)
}

// invariant reads the name of a built-in invariant or of a rule, which a later line may define.
func (c *cursor) invariant() Word {
	w := c.word("an invariant")
	c.uses(useInvariant, w)
	return w
}

// InvariantNames returns the names of the built-in invariants, and then those of the scenario's rules.
func (s *Scenario) InvariantNames() []string { return append(names(Invariants()), s.ruleNames()...) }

func (s *Scenario) ruleNames() []string {
	return slicex.Map(s.Rules, func(r Rule) string { return r.Name.Text })
}

// maxRules bounds the queries that follow each commit.
const maxRules = 16

// sqlVerbs returns the first words of the clients' statements, and the command with which a lone write commits.
func (s *Scenario) sqlVerbs() (out []string) {
	for _, c := range s.Clients {
		for _, st := range slicex.Filter(c.Steps, Step.IsSQL) {
			out = append(out, st.Verb.Text)
		}
	}
	if len(out) > 0 {
		out = append(out, simsql.AutocommitCommand)
	}
	return out
}

// IsSQL reports whether the step is a statement. Its only argument is then that statement, as written.
func (st Step) IsSQL() bool { return verbs.Has(st.Verb.Text, verbs.SQL) }

// firstSQL returns the position of a variant's first statement, if it has any.
func (s *Scenario) firstSQL(variant string) (pos Pos, found bool) {
	for _, line := range s.SchemaOf(variant) {
		return line.Statement.Pos, true
	}
	for _, c := range s.Clients {
		if i := slices.IndexFunc(c.Steps, Step.IsSQL); i >= 0 && Applies(c.When, variant) {
			return c.Steps[i].Verb.Pos, true
		}
	}
	for _, r := range s.Rules {
		return r.Query.Pos, true
	}
	return Pos{}, false
}

// SchemaOf returns the sql lines of a variant in the order of the file, without their conditions.
func (s *Scenario) SchemaOf(variant string) []Schema {
	return only(variant, s.Schema, func(line *Schema) *[]Word { return &line.When })
}

// SQLStoreOf returns the store that runs a variant's own SQL with these parameter values, or "" if the variant has
// no SQL. That is the variant's store if it is "postgres" or "mysql", and otherwise the first of these on the store line.
// The error is an [Error] if there is none, or if a lock of the variant lives there too.
func (s *Scenario) SQLStoreOf(variant string, params map[string]string) (string, error) {
	pos, found := s.firstSQL(variant)
	if !found {
		return "", nil
	}
	own := s.StoreOf(params)
	store := slicex.Find(append([]string{own}, texts(s.Stores)...), func(name string) bool { return name == "postgres" || name == "mysql" })
	if store == "" {
		lock := cmp.Or(own, defaultStore)
		return "", Error{s.File, pos, fmt.Sprintf(`SQL needs a database: write "store %s postgres" or "store %[1]s mysql"`, lock)}
	}
	const needsNoLock = verbs.SQL | verbs.Works | verbs.Reads | verbs.Writes | verbs.Returns | verbs.Ends
	for _, c := range s.Clients {
		i := slices.IndexFunc(c.Steps, func(st Step) bool { return !verbs.Has(st.Verb.Text, needsNoLock) })
		if i >= 0 && store == own && Applies(c.When, variant) {
			return "", Error{s.File, c.Steps[i].Verb.Pos, fmt.Sprintf(sharedStore, c.Steps[i].Verb.Text, store, lockAsSQL[store])}
		}
	}
	return store, nil
}

const sharedStore = `%q would use another session of %s than your SQL does: write the lock as SQL, such as %s, ` +
	`or keep it elsewhere, as in "store redis %[2]s"`

var lockAsSQL = map[string]string{"postgres": "SELECT pg_advisory_lock(1)", "mysql": "SELECT GET_LOCK('job', 10)"}

// databases checks that each variant's SQL has a store to itself.
func (p *parser) databases() {
	if !p.parsed("store", "param", "variant", "client") {
		return
	}
	for v, params := range p.scn.variantParams(nil) {
		if _, err := p.scn.SQLStoreOf(v.Name.Text, params); err != nil {
			p.errs = append(p.errs, err.(Error))
		}
	}
}

// withMember returns a statement with a member's number in place of $i.
func withMember(statement string, number int) string {
	for _, t := range slices.Backward(sqltext.Variables(statement)) {
		if t.Text == "$i" {
			statement = statement[:t.At] + strconv.Itoa(number) + statement[t.End:]
		}
	}
	return statement
}

func hasMemberSQL(st Step) bool {
	return st.IsSQL() && withMember(st.Args[0].Text, 1) != st.Args[0].Text
}
