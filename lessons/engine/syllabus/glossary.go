package syllabus

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

// Glossary returns the terms of the lessons: in English alphabetically, and in Chinese in
// the order in which they build on each other. It fails for an unknown language.
func Glossary(lang Lang) ([]catalog.Term, error) {
	blocks, err := sectionsOf(lang, "glossary")
	if err != nil {
		return nil, err
	}
	var out []catalog.Term
	for _, b := range blocks {
		id, name, _ := strings.Cut(strings.TrimPrefix(b.heading, "## "), " ")
		out = append(out, catalog.Term{ID: id, Name: name, Text: b.text})
	}
	if lang == English {
		slices.SortFunc(out, func(a, b catalog.Term) int {
			return strings.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name))
		})
	}
	return out, nil
}

// GlossaryPage returns the whole glossary as one Markdown text.
func GlossaryPage(lang Lang) (string, error) {
	terms, err := Glossary(lang)
	if err != nil {
		return "", err
	}
	entries := slicex.Map(terms, func(t catalog.Term) string { return "## " + t.Name + "\n\n" + t.Text })
	return strings.Join(entries, "\n\n"), nil
}

// sectionsOf returns the sections of a file such as glossary.md.
func sectionsOf(lang Lang, name string) ([]block, error) {
	src, err := texts.ReadFile(path.Join(string(lang), name+ext))
	if err != nil {
		return nil, fmt.Errorf("reading the %s in language %s: %w", name, lang, err)
	}
	return slicex.Filter(blocks(string(src)), func(b block) bool { return strings.HasPrefix(b.heading, "## ") }), nil
}
