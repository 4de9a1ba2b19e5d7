package textbook

import (
	"fmt"
	"go/format"
	"go/scanner"
	"go/token"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/impl"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

// Mistake returns the lines in which a wrong textbook lock differs from the right one. It returns
// nil for any other kind.
func Mistake(kind string) *catalog.Mistake {
	c, err := newCopy(File(kind))
	if err != nil { // there is no such mistake: TestCopies_areCurrent rules out other errors
		return nil
	}
	return &c.Mistake
}

// wrongCopy is a textbook lock with a mistake applied.
type wrongCopy struct {
	catalog.Mistake
	source string
}

// newCopy builds a file of package wrong from the .diff file of the same name.
func newCopy(file string) (*wrongCopy, error) {
	diff := strings.TrimSuffix(file, ".go") + ".diff"
	text, err := source(diff)
	if err != nil {
		return nil, err
	}
	summary, text, _ := strings.Cut(text, "\n\n--- ")
	hunks := strings.Split(strings.TrimSuffix(text, "\n"), "\n@@\n")
	c := &wrongCopy{Mistake: catalog.Mistake{Right: folder + hunks[0], Wrong: file}}
	right, err := source(c.Right)
	if err != nil {
		return nil, err
	}
	wrong, err := c.apply(strings.Split(right, "\n"), hunks[1:])
	if err != nil {
		return nil, fmt.Errorf("%s: %w", diff, err)
	}
	header := fmt.Sprintf("// Code generated from %s and %s. DO NOT EDIT.\n\n// WRONG ON PURPOSE. %s\n\npackage wrong\n",
		c.Right, path.Base(diff), summary)
	_, body, _ := strings.Cut(strings.Join(wrong, "\n"), "\npackage "+path.Base(path.Dir(c.Right))+"\n")
	formatted, err := format.Source([]byte(header + renameTypes(withoutUnusedImports(body), typeName(file))))
	c.source = string(formatted)
	moved := strings.Count(c.source, "\n") + 1 - len(wrong) // only lines above the first change come or go
	for i := range c.Edits {
		c.Edits[i].Wrong.First += moved
	}
	return c, err
}

// source returns a file of impl/ without the carriage returns of a checkout on Windows.
func source(file string) (string, error) {
	text, err := impl.Source(file)
	return strings.ReplaceAll(text, "\r", ""), err
}

// apply returns the lines with the hunks applied, and records the edits. A hunk has no line
// numbers: it must match in exactly one place after the hunk before it.
func (c *wrongCopy) apply(right, hunks []string) (wrong []string, err error) {
	done := 0
	for _, hunk := range hunks {
		lines := strings.Split(hunk, "\n")
		old := linesWith(lines, " -")
		var matches []int
		for i := done; i+len(old) <= len(right); i++ {
			if slices.Equal(right[i:i+len(old)], old) {
				matches = append(matches, i)
			}
		}
		if len(matches) != 1 {
			return nil, fmt.Errorf("this matches in %d places of %s:\n%s", len(matches), c.Right, hunk)
		}
		wrong = append(wrong, right[done:matches[0]]...)
		before := slices.IndexFunc(lines, func(l string) bool { return !strings.HasPrefix(l, " ") })
		c.Edits = append(c.Edits, catalog.Edit{
			Right: catalog.Lines{First: matches[0] + before + 1, Count: len(linesWith(lines, "-"))},
			Wrong: catalog.Lines{First: len(wrong) + before + 1, Count: len(linesWith(lines, "+"))},
		})
		wrong, done = append(wrong, linesWith(lines, " +")...), matches[0]+len(old)
	}
	return append(wrong, right[done:]...), nil
}

// linesWith returns the lines of a hunk that begin with one of the signs, without it.
func linesWith(hunk []string, signs string) []string {
	var lines []string
	for _, line := range hunk {
		if line != "" && strings.Contains(signs, line[:1]) {
			lines = append(lines, line[1:])
		}
	}
	return lines
}

// standardImport matches the import of a standard package, and captures its name.
var standardImport = regexp.MustCompile(`(?m)^\t"(?:[a-z]+/)?([a-z]+)"\n`)

func withoutUnusedImports(body string) string {
	return standardImport.ReplaceAllStringFunc(body, func(line string) string {
		if strings.Contains(body, standardImport.FindStringSubmatch(line)[1]+".") {
			return line
		}
		return ""
	})
}

// typeName returns PlainDelete for plain_delete.go.
func typeName(file string) (name string) {
	for word := range strings.SplitSeq(strings.TrimSuffix(path.Base(file), ".go"), "_") {
		name += strings.ToUpper(word[:1]) + word[1:]
	}
	return name
}

// renameTypes gives Locker and holder names that are unique in package wrong.
func renameTypes(body, name string) string {
	holder := strings.ToLower(name[:1]) + name[1:] + "Holder"
	body = strings.NewReplacer("\n// Locker ", "\n// "+name+" ", "\n// holder ", "\n// "+holder+" ").Replace(body)
	names := map[string]string{"Locker": name, "holder": holder}

	var s scanner.Scanner
	file := token.NewFileSet().AddFile("", 1, len(body))
	s.Init(file, []byte(body), nil, 0)
	var out strings.Builder
	done := 0
	for pos, tok, word := s.Scan(); tok != token.EOF; pos, tok, word = s.Scan() {
		if at := file.Offset(pos); tok == token.IDENT && names[word] != "" {
			out.WriteString(body[done:at] + names[word])
			done = at + len(word)
		}
	}
	return out.String() + body[done:]
}
