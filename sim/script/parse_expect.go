package script

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

func (p *parser) expect(src source) {
	c := src.cursor(p)
	e := Expect{Pos: src.name.Pos}
	e.Subject = c.subject()
	e.Op = c.operator()
	if row := findSubject(e.Subject.Name, e.Subject.Field); row != nil && !c.failed {
		c.wants(&e, row.want)
	}
	e.When = c.when()
	c.finish()
	e.Text = e.String()
	p.scn.Expects = append(p.scn.Expects, e)
}

var operators = []string{"=", "!=", "<", "<=", ">", ">="}

// operator reads a comparison. A foreign one, such as == or <>, arrives as two tokens.
func (c *cursor) operator() string {
	choices := "one of " + strings.Join(operators, " ")
	if t := c.peek(); !c.failed && !slices.Contains(operators, t.text) {
		c.expected(choices)
	}
	op := c.next()
	if t := c.peek(); !c.failed && slices.Contains(operators, t.text) {
		c.fail(op.pos, "expected %s, found %q", choices, op.text+t.text)
	}
	return op.text
}

// wants reads the right side of an expectation.
func (c *cursor) wants(e *Expect, w want) {
	pos := c.peek().pos
	c.list(func() { e.Want = append(e.Want, c.want(w)) })
	if c.failed {
		return
	}
	if len(e.Want) > 1 && !w.list {
		c.fail(e.Want[1].Pos, "%s is one value, not a list", e.Subject)
	}
	if e.Op == "=" || e.Op == "!=" {
		return
	}
	first := e.Want[0].Text
	if len(e.Want) > 1 || slices.Contains(w.words, first) || w.typ != TypeDuration && w.typ != TypeInteger {
		c.fail(pos, "%q is for numbers and times: use = or != here", e.Op)
	}
}

// want reads one value of the right side.
func (c *cursor) want(w want) Value {
	t := c.peek()
	if slices.Contains(w.words, t.text) || w.decimal && sqltext.IsDecimal(t.text) {
		c.next()
		return Value{Text: t.text, Pos: t.pos}
	}
	_, ref := isRef(t.text)
	switch {
	case w.typ == typeText && !ref:
		return c.text()
	case w.typ == typeClient && !ref:
		return Value(c.use(useClient))
	case w.typ == "" && !ref:
		return Value(c.oneOf("outcome", w.words))
	case w.typ == "":
		return c.value(TypeWord, "an outcome")
	case w.list: // 0,5s are two values
		what := article(string(w.typ))
		return c.literal(c.word(what), w.typ, what)
	}
	return c.value(w.typ, article(string(w.typ)))
}

// text reads all words up to the condition, joined by single spaces.
func (c *cursor) text() Value {
	v := Value(c.word("an answer"))
	for c.more() && !c.is("when") && !c.peek().punct {
		v.Text += " " + c.next().text
	}
	return v
}

// subject reads the left side of an expectation.
func (c *cursor) subject() Subject {
	w := c.word("what to look at")
	s := Subject{Pos: w.Pos, Name: w.Text}
	switch {
	case c.failed:
	case strings.HasPrefix(w.Text, "violation["):
		s.Name = "violation"
		c.bracket(&s, w)
		c.field(&s, w)
	case w.Text == "value":
		s.Arg = c.use(useValue).Text
		s.At = c.at()
	case slices.Contains([]string{"owner", "believers", "ttl", "waiting"}, w.Text):
		s.At = c.at()
	case w.Text == "wakeups" || w.Text == "requests":
		if c.accept("of") {
			s.Actor = c.use(useClient).Text
		}
		c.span(&s)
	case w.Text == "hand-off":
		c.span(&s)
	case strings.Contains(w.Text, "."):
		c.clientSubject(&s, w)
	default:
		c.unknown(w.Pos, "subject", w.Text, append(subjectWords, "CLIENT.VERB"))
	}
	return s
}

// at reads "at T" or "at end".
func (c *cursor) at() *Value {
	c.need("at")
	return c.instantOrEnd()
}

// span reads "from T to T".
func (c *cursor) span(s *Subject) {
	c.need("from")
	s.From = new(c.value(TypeDuration, "an instant such as 350ms"))
	c.need("to")
	s.At = c.instantOrEnd()
}

// instantOrEnd reads an instant, and returns nil for "end".
func (c *cursor) instantOrEnd() *Value {
	if c.accept("end") {
		return nil
	}
	return new(c.value(TypeDuration, "an instant such as 350ms, or \"end\""))
}

// clientSubject takes CLIENT.WHAT apart.
func (c *cursor) clientSubject(s *Subject, w Word) {
	actor, rest, _ := strings.Cut(w.Text, ".")
	s.Actor = actor
	c.uses(useClient, Word{Text: actor, Pos: w.Pos})
	w = Word{Text: rest, Pos: w.Pos.shift(len(actor) + 1)}
	if strings.HasPrefix(rest, "sends[") {
		s.Name = "sends"
		c.bracket(s, w)
	} else {
		c.stepSubject(s, w)
	}
	c.field(s, w)
}

// stepSubject reads VERB[#N] or token[#N].
func (c *cursor) stepSubject(s *Subject, w Word) {
	head, _, _ := strings.Cut(w.Text, ".")
	what, nth, err := splitOrdinal(head)
	c.check(w.Pos.shift(len(what)), err)
	s.Nth = nth
	if what == "token" {
		s.Name = "token"
		return
	}
	s.Name, s.Verb = "step", what
	switch {
	case what == "sends":
		c.fail(w.Pos.shift(len(what)), "sends needs a command: sends[SET]")
	case verbs.Of(what) == verbs.Unknown && verbs.Has(strings.ToUpper(what), verbs.SQL):
		c.fail(w.Pos, "write the verb of an SQL step in capitals: %s", strings.ToUpper(what))
	case !slices.Contains(verbNames, what):
		c.unknown(w.Pos, "verb", what, append(slices.Clip(verbNames), "sends", "token"))
	}
}

// bracket reads NAME[ARG].
func (c *cursor) bracket(s *Subject, w Word) {
	open := strings.Index(w.Text, "[")
	arg, rest, closed := strings.Cut(w.Text[open+1:], "]")
	pos := w.Pos.shift(open + 1)
	switch {
	case !closed:
		c.fail(pos.shift(len(arg)), "a \"]\" is missing")
	case rest != "" && rest[0] != '.':
		c.fail(pos.shift(len(arg)+1), "unexpected %q", rest)
	case s.Name == "sends":
		c.uses(useCommand, Word{Text: arg, Pos: pos})
	default:
		c.uses(useInvariant, Word{Text: arg, Pos: pos})
	}
	s.Arg = arg
}

// field reads the field after a dot. It skips the dots in brackets, as in sends[release.lua].at.
func (c *cursor) field(s *Subject, w Word) {
	tail := w.Text[strings.Index(w.Text, "]")+1:]
	_, field, has := strings.Cut(tail, ".")
	s.Field = field
	if findSubject(s.Name, field) != nil && (field != "" || !has) {
		return
	}
	pos := w.Pos.shift(len(w.Text) - len(field))
	if !has {
		c.fail(pos, "%s[…] needs a field: %s", s.Name, strings.Join(fields(s.Name), ", "))
		return
	}
	c.unknown(pos, "field", field, fields(s.Name))
}
