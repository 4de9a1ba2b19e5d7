package script

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// aNumber describes a value that may also be a variable.
const aNumber = "a number"

// assignmentLength returns how many tokens "NAME, … =" takes at the start of toks, or 0 if they begin otherwise.
func assignmentLength(toks []token) int {
	n := 1
	for n < len(toks) && toks[n].text == "," {
		n += 2
	}
	if n < len(toks) && toks[n].text == "=" {
		return n + 1
	}
	return 0
}

// assigns reports whether the next tokens are "NAME, … =". In "acquire, ttl=1s" they are a verb and a stray comma.
func (c *cursor) assigns() bool {
	n := assignmentLength(c.toks)
	if !c.more() || n == 0 {
		return false
	}
	beforeSQL := n < len(c.toks) && c.toks[n].sql
	return c.toks[1].text == "=" || beforeSQL || verbs.Of(c.toks[0].text) == verbs.Unknown
}

// variables reads "NAME, … =".
func (c *cursor) variables() (names []Word) {
	for range assignmentLength(c.toks) / 2 {
		c.accept(",")
		w := c.variable()
		if hasWord(names, w.Text) {
			c.fail(w.Pos, "%q is named twice: give each column a variable of its own", w.Text)
		}
		names = append(names, w)
	}
	c.need("=")
	if t := c.peek(); strings.HasPrefix(t.text, "$") || TypeInteger.check(t.text) == nil {
		c.fail(t.pos, `a variable keeps the result of a step, as in "n = read stock"; "write stock=1" sets a resource`)
	}
	return names
}

// variable reads the name of a variable that a step sets.
func (c *cursor) variable() Word {
	w := c.word("the name of a variable")
	switch {
	case strings.HasPrefix(w.Text, "$"):
		c.fail(w.Pos, "a variable is set without its $: write %q", w.Text[1:]+" = STEP")
	case strings.Contains(w.Text, "-"):
		c.fail(w.Pos, `bad name %q: a variable has no "-": write "_" instead`, w.Text)
	case w.Text == "i":
		c.fail(w.Pos, `a variable cannot be called "i": $i is the number of a group's member`)
	}
	c.check(w.Pos, checkName(w.Text))
	return w
}

// setVariables lets the client's later steps use some variables. It ignores empty names.
func (p *parser) setVariables(names []Word) {
	for _, name := range names {
		if name.Text != "" && !p.variables[name.Text] {
			p.variables[name.Text] = true
			p.assigned = append(p.assigned, name)
		}
	}
}

var writesRows = regexp.MustCompile(`^(INSERT|UPDATE|DELETE|REPLACE|MERGE)\b`)

// checkResult reports variables for which a step has no result. The number of a query's columns is checked when it runs.
func (c *cursor) checkResult(v *verbs.Verb, st Step) {
	const hasResult = verbs.Reads | verbs.CanBeRefused
	switch {
	case len(st.Into) > 0 && !v.Has(hasResult|verbs.Answers):
		c.fail(st.Verb.Pos, "%s has no result: a variable keeps that of %s", v.Name, either(append(verbsWith(hasResult), "a query")))
	case len(st.Into) < 2:
	case !v.Has(verbs.SQL):
		c.fail(st.Into[1].Pos, "%s has only one result: several variables need a query with a column for each", v.Name)
	case writesRows.MatchString(v.Name) && !strings.Contains(sqltext.Outline(st.Args[0].Text), " RETURNING "):
		c.fail(st.Into[1].Pos, "%s without RETURNING has only one result, the number of changed rows: write one variable", v.Name)
	}
}

// condition reads "NAME OP VALUE" or "NAME IS [NOT] NULL".
func (c *cursor) condition() *Condition {
	name := c.word(`a comparison such as "n > 0"`)
	c.noArithmeticAfter(name)
	if !c.failed && !c.p.variables[name.Text] {
		c.fail(name.Pos, "%s", c.p.explainUnset(name.Text))
	}
	cond := &Condition{Variable: name}
	if c.peek().isKeyword("IS") {
		cond.Op = c.nullTest(name)
	} else {
		c.noComparisonWithNull(name)
		cond.Op, cond.Value = c.comparison()
	}
	if !c.more() || c.peek().punct {
		c.expected("the step that this condition guards")
	}
	return cond
}

// nullTest reads "IS NULL" or "IS NOT NULL" in any case, and returns it in capitals.
func (c *cursor) nullTest(variable Word) (op string) {
	c.next()
	op = verbs.IsNull
	if c.peek().isKeyword("NOT") {
		c.next()
		op = verbs.IsNotNull
	}
	if t := c.next(); !t.isKeyword("NULL") {
		c.fail(t.pos, `expected NULL, found %s: write "if %s %s", or compare a value with = or !=`,
			t.describe(), variable.Text, op)
	}
	return op
}

// meansNull reports whether a word is NULL, or stands for it in a programming language.
func (p *parser) meansNull(word string) bool {
	return !p.variables[word] && slices.Contains([]string{"null", "nil", "none", "undefined"}, strings.ToLower(word))
}

// noComparisonWithNull reports "= NULL" after a variable, and its spellings in other languages, such as "!== nil".
func (c *cursor) noComparisonWithNull(variable Word) {
	n := slices.IndexFunc(c.toks, func(t token) bool { return !t.punct })
	if n < 1 || !c.p.meansNull(c.toks[n].text) {
		return
	}
	op := verbs.IsNotNull
	if c.is("=") {
		op = verbs.IsNull
	}
	c.fail(c.peek().pos, `to test for a missing value, write "if %s %s"`, variable.Text, op)
}

// comparison reads "OP VALUE".
func (c *cursor) comparison() (op string, value Value) {
	op = c.operator()
	value = Value(c.word(aNumber))
	c.noArithmeticAfter(Word(value))
	switch {
	case strings.IndexAny(value.Text, wrongQuotes) == 0:
		c.fail(value.Pos, "%.1s is the wrong quote: put a text in straight single quotes, as in 'paid'", value.Text)
	case c.isBareText(value.Text):
		c.fail(value.Pos, "write '%s' for a text, or $%[1]s for a parameter", value.Text)
	case sqltext.IsDecimal(value.Text):
	case !strings.HasPrefix(value.Text, "'"):
		value = c.numberOrVariable(Word(value))
	case sqltext.Next(value.Text, 0) != sqltext.Token{Kind: sqltext.Quoted, Text: value.Text, End: len(value.Text)}:
		c.fail(value.Pos, "the closing quote is missing, or a space after it: a text ends with a straight '")
	case op != "=" && op != "!=":
		c.fail(value.Pos, "%q is for numbers: use = or != for a text", op)
	}
	return op, value
}

// noArithmeticAfter reports an operator that follows a variable in a condition, with or without a space.
func (c *cursor) noArithmeticAfter(w Word) {
	const signs = "+-*/%"
	name := strings.TrimPrefix(w.Text, "$")
	end := strings.IndexAny(name+"+", signs)
	if c.p.variables[name[:end]] && (end < len(name) || strings.IndexAny(c.peek().text, signs) == 0) {
		c.fail(w.Pos, "%s", plainOperand)
	}
}

// isBareText reports whether a word after a comparison lacks its quotes or its $. [cursor.numberOrVariable] explains
// variables and the constants of other languages, and a verb means that the value is missing.
func (c *cursor) isBareText(word string) bool {
	isConstant := word == "true" || word == "false"
	return checkName(word) == nil && !isConstant && !c.p.variables[word] && verbs.Of(word) == verbs.Unknown
}

// explainUnset returns the message for a word after "if" that is no variable.
func (p *parser) explainUnset(name string) string {
	if checkName(name) != nil || name == "not" || verbs.Of(name) != verbs.Unknown {
		return fmt.Sprintf(`%q is no variable: write a condition like "n = read stock; if n > 0 stop"`, name)
	}
	help := p.similar(name, slices.Sorted(maps.Keys(p.variables)))
	help = cmp.Or(help, fmt.Sprintf(`: set it first, as in "%[1]s = read RESOURCE" or "%[1]s = try"`, name))
	return fmt.Sprintf("no earlier step of this client sets %q%s", name, help)
}

// numberOrVariable checks a word as a number, a $parameter, or a $variable that an earlier step sets.
func (c *cursor) numberOrVariable(w Word) Value {
	c.noCommaIn(w)
	name, hasDollar := isRef(w.Text)
	operand := name[:strings.IndexAny(name+"+", "+-*/")]
	switch {
	case w.Text == "true" || w.Text == "false":
		c.fail(w.Pos, "write 1 for true, and 0 for false")
	case strings.EqualFold(w.Text, "NULL"):
		c.fail(w.Pos, "a resource takes only whole numbers, not NULL")
	case !c.p.variables[operand]:
		return c.literal(w, TypeInteger, aNumber)
	case operand != name || c.is("+") || c.is("-"):
		c.fail(w.Pos, noArithmetic)
	case !hasDollar:
		c.fail(w.Pos, "write $%s for the value of the variable", name)
	}
	return Value(w)
}

// variableNames reports variables that are named like parameters, since $NAME could then mean either.
func (p *parser) variableNames() {
	params := paramNames(p.scn.Parameters())
	for _, w := range p.assigned {
		if slices.Contains(params, w.Text) {
			p.fail(w.Pos, "%q is a parameter: choose another name for the variable", w.Text)
		}
	}
}
