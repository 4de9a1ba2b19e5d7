package impl_test

import (
	"go/doc/comment"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestPackageComment_startsWithItsExample(t *testing.T) {
	for _, dir := range []string{
		"caslock", "consullock", "drivers", "etcdlock", "fencing", "fencing/sqlfencing", "lock",
		"redislock", "rowlock", "sessionlock", "sqllock", "zklock", "../sim/kernel", "../sim/ownlock",
	} {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			file, name := dir+"/example_test.go", "Example"
			if dir == "../sim/ownlock" { // it has no test program of its own
				file, name = "../sim/runner/example_test.go", "Example_ownLock"
			}
			code := openingCode(t, dir+"/doc.go")
			if !strings.Contains(functionBody(t, file, name), code) {
				t.Errorf("%s in %s lacks the code of the package comment:\n%s", name, file, code)
			}
		})
	}
}

// openingCode returns the code block that follows the first paragraph of the package comment.
func openingCode(t *testing.T, file string) string {
	t.Helper()
	tree, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.ParseComments)
	if err != nil {
		t.Fatal(err)
	}
	if blocks := new(comment.Parser).Parse(tree.Doc.Text()).Content; len(blocks) > 1 {
		if code, ok := blocks[1].(*comment.Code); ok {
			return code.Text
		}
	}
	t.Fatalf("%s has no code after its first paragraph", file)
	return ""
}

// functionBody returns the lines of a function without parameters, less one level of indentation.
func functionBody(t *testing.T, file, name string) string {
	t.Helper()
	source, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	_, body, found := strings.Cut(string(source), "\nfunc "+name+"() {")
	if !found {
		t.Fatalf("%s has no function %s", file, name)
	}
	body, _, _ = strings.Cut(body, "\n}")
	return strings.ReplaceAll(body, "\n\t", "\n") + "\n"
}
