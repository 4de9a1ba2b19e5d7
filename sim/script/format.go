package script

import "bytes"

// indent begins a client's continuation rows.
const indent = "    "

// Format writes the scenario in its canonical form: single spaces, indented
// continuation rows, no blank line twice. The order of the lines, the comments, SQL
// and the places where the author broke a long client stay as they are. Parsing
// the result gives an equal scenario, and formatting that changes nothing.
//
// A scenario that was not parsed must be valid, and is written in the order of the reference.
func Format(s *Scenario) []byte {
	var f formatter
	var above line
	for _, l := range s.layout() {
		switch {
		case l.comment != "":
			f.write(l.comment)
		case l.directive == "":
			f.blank = true
		default:
			f.blank = f.blank || isTrace(l) && above.comment == ""
			f.directive(s, l)
		}
		above = l
	}
	return f.out.Bytes()
}

type formatter struct {
	out   bytes.Buffer
	blank bool // a blank line comes before the next text
}

// write writes a line, after a pending blank line unless the file is still empty.
func (f *formatter) write(text string) {
	if f.blank && f.out.Len() > 0 {
		f.out.WriteByte('\n')
	}
	f.blank = false
	f.out.WriteString(text)
	f.out.WriteByte('\n')
}

func (f *formatter) directive(s *Scenario, l line) {
	d := findDirective(l.directive)
	for i, text := range d.print(s, l) {
		if i == 0 {
			text = d.Name + " " + text
		}
		f.write(withComment(text, l.rows[i].comment))
	}
	if d.Name == "trace" {
		f.body(s.Goldens[l.from].Lines)
	}
}

func withComment(text, comment string) string {
	switch {
	case comment == "":
		return text
	case text == "":
		return indent + comment
	}
	return text + "  " + comment
}

// body writes a trace as it is, and keeps it apart from what follows.
func (f *formatter) body(lines []string) {
	f.write(fence)
	for _, l := range lines {
		f.write(l)
	}
	f.write(fence)
	f.blank = true
}

func isTrace(l line) bool { return l.directive == "trace" }

// line is one entry of a file's layout, which Format follows. A directive with its continuation rows
// or its body counts as one line.
type line struct {
	comment string // of a line that has nothing else; a blank line is the zero value
	// directive is the line's first word. from and to delimit its items in the matching list of the
	// Scenario, excluding to.
	directive string
	from, to  int
	rows      []row
}

// row is one physical row of a line.
type row struct {
	steps   int    // how many steps of a client it has
	comment string // with its "#", or empty
}

// layout returns the lines of the file or, if the scenario was not parsed, the canonical order.
func (s *Scenario) layout() []line {
	if s.lines != nil {
		return s.lines
	}
	var out []line
	for i := range directives {
		d := &directives[i]
		n := d.count(s)
		step := 1
		if d.joined {
			step = max(n, 1)
		}
		for from := 0; from < n; from += step {
			var r row
			if d.Name == "client" {
				r.steps = len(s.Clients[from].Steps)
			}
			out = append(out, line{directive: d.Name, from: from, to: from + step, rows: []row{r}})
		}
	}
	return out
}
