package script

import (
	"regexp"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"github.com/lockstep-sim/lockstep/base/suggest"
)

// maxTitle is the most terminal cells that a title may take. A Chinese character takes two.
const maxTitle = 60

func (p *parser) title(src source) {
	title := strings.Join(strings.Fields(src.rest), " ")
	if title == "" {
		p.fail(src.pos, "the title is missing")
	}
	if n := ansi.StringWidth(title); n > maxTitle {
		p.fail(src.pos.shift(1), "the title is %d cells wide: at most %d fit", n, maxTitle)
	}
	p.scn.Title = title
}

func (p *parser) store(src source) {
	c := src.cursor(p)
	var stores []Word
	spellings := map[string]string{}
	for _, w := range c.several("store", suggest.WithAliases(storeNames())) {
		store := c.distinct(stores, Word{Text: storeNamed(w.Text), Pos: w.Pos})
		stores = append(stores, store)
		spellings[store.Text] = w.Text
	}
	p.scn.Stores, p.scn.spellings = stores, spellings
}

var lockKey = regexp.MustCompile(`[^ \t]+`)

// listMarks are the marks that people put between the items of a list.
const listMarks = ",;，；、"

// lock reads keys. Spaces separate them, since a key may contain any mark; those before a separating space are dropped.
func (p *parser) lock(src source) {
	words := lockKey.FindAllStringIndex(src.rest, -1)
	for i, at := range words {
		key := src.rest[at[0]:at[1]]
		if i < len(words)-1 {
			key = strings.TrimRight(key, listMarks)
		}
		if key != "" {
			p.addLock(Word{Text: key, Pos: src.pos.shift(at[0])})
		}
	}
	if len(p.scn.Locks) == 0 {
		p.fail(src.pos, "the key of the lock is missing")
	}
}

func (p *parser) addLock(key Word) {
	if hasWord(p.scn.Locks, key.Text) {
		p.fail(key.Pos, "lock %q is listed twice", key.Text)
		return
	}
	p.doubtQuote(key)
	p.scn.Locks = append(p.scn.Locks, key)
}

func (p *parser) params(src source) {
	c := src.cursor(p)
	if !c.more() {
		c.expected("NAME=VALUE")
	}
	for c.more() {
		p.scn.Params = append(p.scn.Params, c.setting(c.name("the name of a parameter")))
		c.accept(",")
	}
}

// setting reads "=VALUE". The value must be a literal, so that a variant's line shows
// what it runs with.
func (c *cursor) setting(name Word) Setting {
	c.need("=")
	v := Value(c.word("a value"))
	c.noCommaIn(Word(v))
	if _, ok := isRef(v.Text); ok {
		c.fail(v.Pos, "a parameter is set to a value, not to another parameter")
	}
	return Setting{Name: name, Value: v}
}

func (p *parser) resource(src source) {
	c := src.cursor(p)
	r := Resource{Name: c.name("the name of a resource")}
	c.need("=")
	r.Initial = c.value(TypeInteger, "the initial value")
	if c.more() {
		c.oneOf("setting of a resource", []string{"min"})
		c.need("=")
		r.Min = new(c.value(TypeInteger, "the least value"))
	}
	c.finish()
	p.scn.Resources = append(p.scn.Resources, r)
}

func (p *parser) checks(src source) {
	c := src.cursor(p)
	for len(p.scn.Checks) == 0 || c.more() {
		p.scn.Checks = append(p.scn.Checks, c.distinct(p.scn.Checks, c.invariant()))
		c.accept(",")
	}
}

// several reads the rest of the line: one or more of the known words, each at most once.
func (c *cursor) several(what string, known []string) (out []Word) {
	for out == nil || c.more() {
		out = append(out, c.distinct(out, c.oneOf(what, known)))
		c.accept(",")
	}
	return out
}

// distinct reports a word that is already in the list.
func (c *cursor) distinct(list []Word, w Word) Word {
	if !c.failed && hasWord(list, w.Text) {
		c.fail(w.Pos, "%q is listed twice", w.Text)
	}
	return w
}

func (p *parser) until(src source) {
	c := src.cursor(p)
	end := c.value(TypeDuration, "an instant such as 60s")
	c.checkMinimum("until", minUntil, end)
	c.finish()
	p.scn.Until = &end
}

func (p *parser) variant(src source) {
	c := src.cursor(p)
	v := Variant{Name: c.word("the name of a variant")}
	c.check(v.Name.Pos, checkVariantName(v.Name.Text))
	for c.more() && !c.is("expect") {
		v.Set = append(v.Set, c.setting(c.changed()))
		c.accept(",")
	}
	if c.accept("expect") {
		v.Verdict = Verdict(c.oneOf("verdict", names(Verdicts())).Text)
	}
	if v.Verdict != StaysRight && v.Verdict != NoVerdict {
		c.list(func() {
			v.Violates = append(v.Violates, c.distinct(v.Violates, c.invariant()))
		})
	}
	c.finish()
	p.scn.Variants = append(p.scn.Variants, v)
}

// changed reads the name of the parameter that a variant changes.
func (c *cursor) changed() Word {
	w := c.word("PARAM=VALUE or \"expect\"")
	if !c.is("=") {
		c.fail(w.Pos, "expected PARAM=VALUE or \"expect\", found %q%s", w.Text, suggest.DidYouMean(w.Text, []string{"expect"}))
	}
	return w
}

func (p *parser) mark(src source) {
	c := src.cursor(p)
	m := Mark{Name: c.name("the name of a mark")}
	switch {
	case c.accept("after"):
		m.After = c.markedStep()
	case c.accept("at"):
		m.At = c.instantOrEnd()
	default:
		c.expected(`"at" or "after"`)
	}
	if m.After == nil && c.accept("on") {
		m.On = c.use(useLane)
		if c.more() && !c.is("when") {
			m.Says = c.word("a word of the step")
		}
	}
	m.When = c.when()
	c.finish()
	p.scn.Marks = append(p.scn.Marks, m)
}

// markedStep reads CLIENT.VERB[#N].
func (c *cursor) markedStep() *Subject {
	const example = "a step such as A.write or A.write#2"
	w := c.word(example)
	s := Subject{Pos: w.Pos}
	if strings.Count(w.Text, ".") == 1 && TypeDuration.check(w.Text) != nil {
		c.clientSubject(&s, w)
	}
	if s.Name != "step" {
		c.fail(w.Pos, "expected %s, found %q", example, w.Text)
	}
	return &s
}
