package twins

import (
	"go/ast"
	"go/format"
	"go/parser"
	"go/token"
	"go/types"
	"strings"
)

// Prefix returns a folder's name as the start of an exported identifier: NoTimer for no-timer.
func Prefix(folder string) (prefix string) {
	for word := range strings.SplitSeq(folder, "-") {
		prefix += exported(word)
	}
	return prefix
}

func exported(word string) string { return strings.ToUpper(word[:1]) + word[1:] }

func unexported(word string) string { return strings.ToLower(word[:1]) + word[1:] }

// Rename starts each top-level name of a source file with the [Prefix] of its folder, so that many such files
// fit into one package. Unexported names stay unexported, and an error keeps Err in front. The result is formatted.
func Rename(folder, source string) (string, error) {
	set := token.NewFileSet()
	tree, err := parser.ParseFile(set, folder, source, parser.SkipObjectResolution)
	if err != nil {
		return "", err
	}
	// Resolving the file's own names needs no imports. The compiler reports any real error later.
	config := types.Config{Error: func(error) {}}
	info := &types.Info{Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{}}
	pkg, _ := config.Check(folder, set, []*ast.File{tree}, info)

	var out strings.Builder
	done := 0
	for n := range ast.Preorder(tree) {
		id, ok := n.(*ast.Ident)
		if !ok || info.ObjectOf(id) == nil || info.ObjectOf(id) != pkg.Scope().Lookup(id.Name) {
			continue
		}
		name := Prefix(folder) + exported(id.Name)
		if rest, isError := strings.CutPrefix(id.Name, "Err"); isError {
			name = "Err" + Prefix(folder) + rest
		} else if !id.IsExported() {
			name = unexported(name)
		}
		start := set.Position(id.Pos()).Offset
		out.WriteString(source[done:start] + name)
		done = start + len(id.Name)
	}
	formatted, err := format.Source([]byte(out.String() + source[done:]))
	return string(formatted), err
}
