// Package excerpt cuts declarations out of Go source, for screens and slides.
package excerpt

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"strings"
)

// Declaration returns the lines of a function, type or constant, without the comment above it, and with two
// spaces for a tab. It returns nil if the source has no such name. file names the source in a syntax error.
func Declaration(file, source, name string) ([]string, error) {
	source = strings.NewReplacer("\r", "", "\t", "  ").Replace(source)
	set := token.NewFileSet()
	tree, err := parser.ParseFile(set, file, source, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	for _, d := range tree.Decls {
		if declaredName(d) == name {
			offset := set.File(d.Pos()).Offset
			return strings.Split(source[offset(d.Pos()):offset(d.End())], "\n"), nil
		}
	}
	return nil, nil
}

func declaredName(d ast.Decl) string {
	switch d := d.(type) {
	case *ast.FuncDecl:
		return d.Name.Name
	case *ast.GenDecl:
		if len(d.Specs) == 0 {
			return ""
		}
		switch s := d.Specs[0].(type) {
		case *ast.TypeSpec:
			return s.Name.Name
		case *ast.ValueSpec:
			return s.Names[0].Name
		}
	}
	return ""
}

// Uncommented returns the named declarations without their comments, with an empty line between two.
// It fails for a syntax error or a missing name.
func Uncommented(file, source string, names []string) ([]string, error) {
	source, err := withoutComments(file, strings.ReplaceAll(source, "\r", ""))
	if err != nil {
		return nil, err
	}
	var all []string
	for i, name := range names {
		lines, err := Declaration(file, source, name)
		if err != nil {
			return nil, err
		}
		if lines == nil {
			return nil, fmt.Errorf("%s does not declare %q", file, name)
		}
		if i > 0 {
			all = append(all, "")
		}
		all = append(all, lines...)
	}
	return all, nil
}

// withoutComments removes each comment with the space before it, and the line of one that stands alone.
func withoutComments(file, source string) (string, error) {
	set := token.NewFileSet()
	tree, err := parser.ParseFile(set, file, source, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return "", err
	}
	var kept strings.Builder
	done, offset := 0, set.File(tree.Pos()).Offset
	for _, group := range tree.Comments {
		before := strings.TrimRight(source[done:offset(group.Pos())], " \t")
		done = offset(group.End())
		if strings.HasPrefix(source[done:], "\n") {
			before = strings.TrimSuffix(before, "\n")
		}
		kept.WriteString(before)
	}
	return kept.String() + source[done:], nil
}
