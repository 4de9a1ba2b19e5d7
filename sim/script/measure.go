package script

import "strings"

func (p *parser) measure(src source) {
	c := src.cursor(p)
	m := Measure{Name: c.name("the name of a measure")}
	c.need("=")
	m.Subject = c.subject()
	if c.accept("-") {
		if t := c.peek(); strings.Contains(t.text, ".") && TypeDuration.check(t.text) != nil {
			m.Less = new(c.subject())
		} else {
			m.From = new(c.value(TypeDuration, "an instant such as 5s"))
		}
	}
	m.When = c.when()
	c.finish()
	p.scn.Measures = append(p.scn.Measures, m)
}

// String returns the measure as written, without "measure" and the condition.
func (m Measure) String() string {
	out := m.Name.Text + " = " + m.Subject.String()
	switch {
	case m.Less != nil:
		out += " - " + m.Less.String()
	case m.From != nil:
		out += " - " + m.From.Text
	}
	return out
}

func printMeasure(m Measure) string { return m.String() + condition(m.When) }
