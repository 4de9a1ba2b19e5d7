package script

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/verbs"
)

func (p *parser) client(src source) {
	c := src.cursor(p)
	var cl Client
	c.spaceAfterColon()
	c.group(&cl)
	cl.When = c.when()
	colon := c.peek().pos
	c.need(":")
	if !c.failed {
		p.inGroup, p.when = cl.Count != nil, cl.When
		cl.Steps = p.steps(c.toks, colon.shift(1))
		p.useLocks(&cl)
	}
	p.scn.Clients = append(p.scn.Clients, cl)
}

// spaceAfterColon reports a missing blank after the client's colon. The lexer cannot split
// there, because lock keys contain colons too.
func (c *cursor) spaceAfterColon() {
	for n, t := range c.toks {
		if t.punct && t.text == ":" {
			return
		}
		before, after, glued := strings.Cut(t.text, ":")
		isVerb := verbs.Of(after) != verbs.Unknown
		beginsStep := isVerb || after == "at" || after == "after" || after == "if"
		if glued && (n == 0 || beginsStep) {
			c.fail(t.pos.shift(len(before)+1), "a blank is missing after the colon")
			return
		}
	}
}

// steps reads a client's steps separately, so that one mistake does not hide the
// others.
func (p *parser) steps(toks []token, pos Pos) []Step {
	var out []Step
	p.variables = map[string]bool{}
	defer func() { p.variables, p.inGroup = nil, false }()
	for {
		end := slices.IndexFunc(toks, func(t token) bool { return t.punct && t.text == ";" })
		switch {
		case len(toks) == 0 && len(out) > 0: // after a last semicolon
			return out
		case end < 0:
			return append(out, p.step(toks, pos, out))
		}
		out = append(out, p.step(toks[:end], pos, out))
		pos = toks[end].pos.shift(1)
		toks = toks[end+1:]
	}
}

// step reads one step; before holds the client's earlier steps.
func (p *parser) step(toks []token, pos Pos, before []Step) Step {
	c := p.cursor(toks, pos)
	var st Step
	if !c.more() {
		c.expected("a step")
		return st
	}
	c.prefixes(&st)
	defer p.setVariables(st.Into) // only later steps can use them
	c.verb(&st)
	v := verbs.Of(st.Verb.Text)
	if v == verbs.Unknown {
		return st
	}
	if n := len(before); n > 0 && before[n-1].If == nil {
		if last := verbs.Of(before[n-1].Verb.Text); last.Has(verbs.Ends) {
			c.fail(st.Verb.Pos, "nothing can follow %q: the client does nothing more", last.Name)
		}
	}
	c.checkResult(v, st)
	c.arguments(v, &st)
	for c.more() {
		c.extra(v, &st)
	}
	return st
}

// verb reads a verb, or a whole statement of SQL.
func (c *cursor) verb(st *Step) {
	switch t := c.peek(); {
	case t.sql:
		c.sqlStep(st)
	case hasCapitals(t.text):
		c.fail(t.pos, "%s", c.p.explainCapitals(t.text))
	case foreignVerb(t.text) != "":
		c.fail(t.pos, "unknown verb %q: %s", t.text, foreignVerb(t.text))
	case verbs.Has(t.text, verbs.SQL):
		c.fail(t.pos, "expected %s %s", t.text, verbs.Of(t.text).Second)
	default:
		st.Verb = c.oneOf("verb", verbNames)
	}
}

// prefixes reads what may precede a verb: a delay and a condition in either order, and then "NAME, … =".
func (c *cursor) prefixes(st *Step) {
	for c.more() && !c.assigns() {
		switch pos, delayed := c.peek().pos, st.At != nil || st.After != nil; {
		case delayed && (c.is("at") || c.is("after")):
			c.fail(pos, `a step has "at" or "after" only once`)
		case st.If != nil && c.is("if"):
			c.fail(pos, `a step has "if" only once`)
		case c.accept("at"):
			st.At = new(c.value(TypeDuration, "an instant such as 100ms"))
		case c.accept("after"):
			st.After = new(c.value(TypeDuration, "a duration such as 100ms"))
		case c.accept("if"):
			st.If = c.condition()
			st.If.BeforeDelay = c.is("at") || c.is("after")
		default:
			return
		}
	}
	if c.assigns() {
		st.Into = c.variables()
	}
}

// arguments reads the verb's required arguments.
func (c *cursor) arguments(v *verbs.Verb, st *Step) {
	for _, a := range v.Args {
		if Type(a.Type) != typeResource {
			st.Args = append(st.Args, c.value(Type(a.Type), article(string(a.Type))+" after "+v.Name))
			continue
		}
		name := c.use(useResource)
		if !v.Assign {
			st.Args = append(st.Args, Value(name))
			continue
		}
		c.need("=")
		st.Opts = append(st.Opts, Setting{Name: name, Value: c.assigned(v)})
	}
}

// assigned reads the number or the variable after "NAME=". That of change may have a plus sign, as in runs.
func (c *cursor) assigned(v *verbs.Verb) Value {
	w := c.word(aNumber)
	digits, plus := strings.CutPrefix(w.Text, "+")
	switch n, err := parseInteger(digits); {
	case !plus || err != nil || n < 0:
		return c.numberOrVariable(w)
	case v != verbs.Change:
		c.fail(w.Pos, `%s sets a value and takes no plus sign: "change" adds to it`, v.Name)
	}
	return Value(w)
}

// extra reads an option, a flag or a label.
func (c *cursor) extra(v *verbs.Verb, st *Step) {
	if t := c.peek(); t.text == "," {
		c.fail(t.pos, `unexpected comma: ";" separates steps, and a space separates options`)
	}
	w := c.word("an option of " + v.Name)
	if v.Label && isLabel(w.Text) {
		c.label(st, w)
		return
	}
	if !c.accept("=") {
		c.flag(v, st, w)
		return
	}
	i := slices.Index(argNames(v.Options), w.Text)
	if i < 0 {
		c.unknown(w.Pos, "option of "+v.Name, w.Text, argNames(v.Options))
		return
	}
	for _, have := range st.Opts {
		switch {
		case have.Name.Text == w.Text:
			c.fail(w.Pos, "option %q is given twice", w.Text)
		case slices.Contains(v.Either, w.Text) && slices.Contains(v.Either, have.Name.Text):
			c.fail(w.Pos, "%q and %q exclude each other", have.Name.Text, w.Text)
		}
	}
	st.Opts = append(st.Opts, Setting{Name: w, Value: c.option(v.Options[i])})
}

// option reads the value of an option.
func (c *cursor) option(o verbs.Arg) Value {
	switch t := Type(o.Type); t {
	case typeClient:
		return Value(c.use(useClient))
	case typeLock:
		return Value(c.word("a lock")) // see useLocks
	case TypeDuration:
		d := c.value(t, "a duration")
		c.checkMinimum(o.Name, o.Least, d)
		return d
	default:
		return c.value(t, article(string(t)))
	}
}

func (c *cursor) flag(v *verbs.Verb, st *Step, w Word) {
	switch {
	case c.failed:
	case slices.Contains(argNames(v.Options), w.Text):
		c.fail(w.Pos, "option %q lacks its value: write %s=VALUE", w.Text, w.Text)
	case !slices.Contains(v.Flags, w.Text) && misplacedWord(v, w.Text) != "":
		c.fail(w.Pos, "unknown argument of %s %q: %s", v.Name, w.Text, misplacedWord(v, w.Text))
	case !slices.Contains(v.Flags, w.Text):
		c.unknown(w.Pos, "argument of "+v.Name, w.Text, slices.Concat(argNames(v.Options), v.Flags))
	case slices.ContainsFunc(st.Flags, func(f Word) bool { return f.Text != w.Text && onRefusal(f) && onRefusal(w) }):
		c.fail(w.Pos, `"or-stop" and "or-continue" exclude each other`)
	default:
		st.Flags = append(st.Flags, c.distinct(st.Flags, w))
	}
}

// onRefusal reports whether a flag says what follows a refused attempt.
func onRefusal(flag Word) bool { return strings.HasPrefix(flag.Text, "or-") }
