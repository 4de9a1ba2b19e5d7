package syllabus

import (
	"slices"
	"strconv"
	"strings"
	"time"
)

// MaxChoices is the number of answers that a question can offer.
const MaxChoices = 4

// Ask holds the words of a question before a decisive step, as plain text. It does not
// know the answer.
type Ask struct {
	Text    string
	Choices []Choice
}

// Choice is a possible answer to an [Ask].
type Choice struct {
	Value string // a value of the scenario language, "A | B", or the inclusive range "1s..2s"
	Text  string
}

// Ask returns the question before a mark, and whether there is one.
func (l *Lesson) Ask(mark string) (Ask, bool) {
	a, ok := l.asks[mark]
	return a, ok
}

// Find returns the index of the first choice that covers a value from a run, or -1.
func (a Ask) Find(value string) int {
	return slices.IndexFunc(a.Choices, func(c Choice) bool { return c.covers(value) })
}

func (c Choice) covers(value string) bool {
	n, numeric := quantity(value)
	for one := range strings.SplitSeq(c.Value, " | ") {
		from, to, isRange := strings.Cut(one, "..")
		if !isRange {
			to = from
		}
		low, hasLow := quantity(from)
		high, hasHigh := quantity(to)
		inRange := hasLow && hasHigh && low <= n && n <= high
		if one == value || numeric && inRange {
			return true
		}
	}
	return c.Value == value
}

// quantity reads a whole number, or a duration as nanoseconds.
func quantity(s string) (int64, bool) {
	if d, err := time.ParseDuration(s); err == nil {
		return int64(d), true
	}
	n, err := strconv.ParseInt(s, 10, 64)
	return n, err == nil
}

// ask reads "ask MARK".
func (p *parser) ask(b block, words []string) {
	if len(words) != 1 {
		p.fail(b.line, `expected "ask MARK"`)
		return
	}
	parts := strings.Split(b.text, "\n- ")
	a := Ask{Text: oneLine(strings.TrimSpace(parts[0]))}
	for _, part := range parts[1:] {
		value, text, ok := strings.Cut(part, ": ")
		if !ok {
			p.fail(b.line, `expected "- VALUE: words", found %q`, part)
		}
		a.Choices = append(a.Choices, Choice{value, oneLine(strings.TrimSpace(text))})
	}
	if n := len(a.Choices); n < 2 || n > MaxChoices {
		p.fail(b.line, "a question needs 2 to %d choices, not %d", MaxChoices, n)
	}
	if _, twice := p.lesson.asks[words[0]]; twice {
		p.fail(b.line, "mark %q has a question already", words[0])
	}
	p.lesson.asks[words[0]] = a
}
