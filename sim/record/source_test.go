package record

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
)

func TestPlumbing_namesExist(t *testing.T) {
	functions := implFunctions(t)
	for _, prefix := range plumbing {
		matches := func(name string) bool { return name == prefix }
		if strings.HasSuffix(prefix, ".") || strings.HasSuffix(prefix, "/") {
			matches = func(name string) bool { return strings.HasPrefix(name, prefix) }
		}
		if !slices.ContainsFunc(functions, matches) {
			t.Errorf("plumbing lists %s, which impl/ does not have", prefix)
		}
	}
	for _, suffix := range plumbingClosures {
		if !slices.ContainsFunc(functions, func(name string) bool { return strings.HasSuffix(name, "."+suffix) }) {
			t.Errorf("plumbingClosures lists %s, which impl/ does not have", suffix)
		}
	}
	for _, file := range sqlHelperFiles {
		if _, err := os.Stat("../../" + file); err != nil {
			t.Errorf("sqlHelperFiles: %v", err)
		}
	}
}

// implFunctions returns the functions of impl/ as the runtime names them.
func implFunctions(t *testing.T) (names []string) {
	t.Helper()
	err := fs.WalkDir(os.DirFS("../../impl"), ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), "../../impl/"+name, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		for _, decl := range file.Decls {
			if f, ok := decl.(*ast.FuncDecl); ok {
				names = append(names, path.Dir(name)+"."+receiver(f)+f.Name.Name)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return names
}

func receiver(f *ast.FuncDecl) string {
	if f.Recv == nil {
		return ""
	}
	name := types.ExprString(f.Recv.List[0].Type)
	if strings.HasPrefix(name, "*") {
		return "(" + name + ")."
	}
	return name + "."
}
