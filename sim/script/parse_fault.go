package script

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/base/suggest"
)

// fault reads a fault line, narrowing down the forms of its kind word by word.
func (p *parser) fault(src source) {
	c := src.cursor(p)
	f := Fault{Pos: src.name.Pos, Kind: c.oneOf("fault", faultKinds())}
	forms := slices.DeleteFunc(slices.Clone(faultForms), func(form faultForm) bool {
		return form.kind() != f.Kind.Text
	})
	before := ""
	for i := 0; !c.failed; i++ {
		next := wordsAt(forms, i)
		if len(next) == 0 {
			break
		}
		w, ok := c.match(next)
		if !ok {
			break
		}
		forms = slices.DeleteFunc(forms, func(form faultForm) bool {
			return form.words()[i] != w && (targets[w] == "" || targets[form.words()[i]] == "")
		})
		c.fill(&f, w, before)
		before = w
	}
	if !c.failed { // only the whole form tells whether its target can be a node
		for _, w := range forms[0].words() {
			if kind := targets[w]; kind != "" {
				c.uses(kind, f.Target)
			}
		}
	}
	f.When = c.when()
	c.finish()
	p.scn.Faults = append(p.scn.Faults, f)
}

// targets maps the placeholders for a fault's target to the names that they accept.
var targets = map[string]useKind{"CLIENT": useClient, "ACTOR": useActor, "NODE": useStore}

// wordsAt returns the distinct words at index i of the forms' patterns.
func wordsAt(forms []faultForm, i int) []string {
	var found []string
	for _, f := range forms {
		if words := f.words(); i < len(words) && !slices.Contains(found, words[i]) {
			found = append(found, words[i])
		}
	}
	return found
}

// match returns the pattern word that accepts the next token.
func (c *cursor) match(words []string) (string, bool) {
	t := c.peek()
	var known, help []string
	for _, w := range words {
		if alt := alternatives(w); alt != nil {
			known = append(known, alt...)
			if slices.Contains(alt, t.text) {
				return w, true
			}
			continue
		}
		if w != "CLIENT" || !slices.Contains(words, "ACTOR") {
			help = append(help, slotHelp[w])
		}
		if t.text != "" && !t.punct {
			return w, true
		}
	}
	for _, word := range known {
		help = append(help, strconv.Quote(word))
	}
	c.fail(t.pos, "expected %s, found %s%s", either(help), t.describe(), suggest.DidYouMean(t.text, known))
	return "", false
}

// fill reads the next token into the field for pattern word w, which follows the word before.
func (c *cursor) fill(f *Fault, w, before string) {
	switch w {
	case "CLIENT", "ACTOR", "NODE":
		f.Target = c.word(slotHelp[w])
	case "KEY":
		f.Key = c.use(useLock)
	case "GROUP":
		c.side(f)
	case "STATE":
		f.State = c.next().text
	case "DIR":
		f.Dir = c.next().text
	case "SIDE", "before":
		f.Place = &Place{Before: c.next().text == "before"}
	case "COMMAND":
		f.Place = cmp.Or(f.Place, &Place{})
		f.Place.Command, f.Place.Nth = c.command()
	case "T", "D":
		*f.timeField(before) = new(c.value(TypeDuration, slotHelp[w]))
	default:
		c.next()
	}
}

// side reads one side of a partition.
func (c *cursor) side(f *Fault) {
	i := 0
	if len(f.Sides[0]) > 0 {
		i = 1
	}
	c.list(func() {
		w := c.use(useActor)
		f.Sides[i] = append(f.Sides[i], c.distinct(slices.Concat(f.Sides[0], f.Sides[1]), w))
	})
}

// command reads COMMAND or COMMAND#N.
func (c *cursor) command() (Word, int) {
	w := c.word("a command")
	name, nth, err := splitOrdinal(w.Text)
	c.check(w.Pos.shift(len(name)), err)
	w.Text = name
	// Any file may run on a driver, whose commands only the run can tell. An added fault has its variant.
	if inFile := c.p.input != nil; !inFile || !isForeignCommand(name) {
		c.uses(useCommand, w)
	}
	return w, nth
}

// maxNth bounds the number in NAME#N.
const maxNth = 9_999

// splitOrdinal splits NAME#N. Without a number, N is 1.
func splitOrdinal(s string) (name string, nth int, err error) {
	name, number, ok := strings.Cut(s, "#")
	if !ok {
		return name, 1, nil
	}
	nth, err = strconv.Atoi(number)
	if err != nil || nth < 1 || nth > maxNth || number[0] == '+' {
		return name, 1, fmt.Errorf("bad number \"#%s\": write #1 to #%d", number, maxNth)
	}
	return name, nth, nil
}
