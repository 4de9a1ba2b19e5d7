package internal_test

import (
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const (
	module    = "github.com/lockstep-sim/lockstep/"
	bubbleTea = "github.com/charmbracelet/bubbletea"
)

// rules maps each path pattern of the "Packages" table to its "may import" cell.
type rules map[string]string

func parseRules(doc string) rules {
	_, section, _ := strings.Cut(doc, "## Packages")
	section, _, _ = strings.Cut(section, "\n#")
	r := rules{}
	for line := range strings.Lines(section) {
		if cells := strings.Split(line, "|"); len(cells) == 5 {
			for _, p := range patterns(cells[1]) {
				r[p] = strings.TrimSpace(cells[3])
			}
		}
	}
	return r
}

var codeSpan = regexp.MustCompile("`([^`]+)`")

func patterns(cell string) (out []string) {
	for _, m := range codeSpan.FindAllStringSubmatch(cell, -1) {
		out = append(out, m[1])
	}
	return out
}

// matches reports whether pattern names pkg. "x/…" names x and everything below it.
func matches(pattern, pkg string) bool {
	dir, tree := strings.CutSuffix(pattern, "/…")
	return pkg == dir || tree && strings.HasPrefix(pkg, dir+"/")
}

// of returns the cell of the most specific row for pkg, or "" if there is no row.
func (r rules) of(pkg string) string {
	cell := r[pkg]
	for dir := pkg; cell == "" && dir != "."; dir = path.Dir(dir) {
		cell = r[dir+"/…"]
	}
	return cell
}

func (r rules) allow(pkg, importPath string) bool {
	own, ok := strings.CutPrefix(importPath, module)
	if !ok {
		return importPath != bubbleTea || !strings.Contains(r.of(pkg), "no Bubble Tea")
	}
	return slices.ContainsFunc(append(patterns(r.of(pkg)), pkg+"/…"), func(p string) bool { return matches(p, own) })
}

func TestImports_followArchitecture(t *testing.T) {
	doc, err := os.ReadFile("../docs/architecture.md")
	if err != nil {
		t.Fatal(err)
	}
	table, files := parseRules(string(doc)), sourceFiles(t)
	for pattern := range table {
		if !slices.ContainsFunc(files, func(f string) bool { return matches(pattern, path.Dir(f)) }) {
			t.Errorf("docs/architecture.md lists %s, which matches no package", pattern)
		}
	}
	for _, file := range files {
		checkImports(t, table, file)
	}
}

func checkImports(t *testing.T, table rules, file string) {
	t.Helper()
	pkg := path.Dir(file)
	if table.of(pkg) == "" {
		t.Errorf("%s: docs/architecture.md has no row for %s", file, pkg)
		return
	}
	tree, err := parser.ParseFile(token.NewFileSet(), "../"+file, nil, parser.ImportsOnly)
	if err != nil {
		t.Fatal(err)
	}
	for _, imp := range tree.Imports {
		if name := strings.Trim(imp.Path.Value, `"`); !table.allow(pkg, name) {
			t.Errorf("%s imports %s; docs/architecture.md allows %s", file, name, table.of(pkg))
		}
	}
}

// sourceFiles returns the module's Go files, except for tests and the main package.
func sourceFiles(t *testing.T) (files []string) {
	t.Helper()
	root := os.DirFS("..")
	err := fs.WalkDir(root, ".", func(p string, d fs.DirEntry, err error) error {
		switch {
		case err != nil || p == ".":
			return err
		case d.IsDir():
			_, err := fs.Stat(root, p+"/go.mod")
			if ownModule := err == nil; ownModule || strings.HasPrefix(d.Name(), ".") || d.Name() == "testdata" {
				return fs.SkipDir
			}
		case strings.HasSuffix(p, ".go") && !strings.HasSuffix(p, "_test.go") && path.Dir(p) != ".":
			files = append(files, p)
		}
		return nil
	})
	if err != nil || len(files) == 0 {
		t.Fatalf("found %d files; error: %v", len(files), err)
	}
	return files
}

func TestRules_allow(t *testing.T) {
	table := parseRules("## Packages\n" +
		"| `a/…` | mentions `d` | `b/…`, `c` |\n" +
		"| `a/leaf`, `b` | | nothing; no Bubble Tea |\n" +
		"## Other\n| `a/new` | | `d` |\n")
	for _, c := range []struct {
		pkg, imports string
		want         bool
	}{
		{"a", module + "b", true},
		{"a/new", module + "b/sub", true},
		{"a/new", module + "d", false},
		{"a", module + "bb", false},
		{"a", module + "c/sub", false},
		{"a/leaf", module + "b", false},
		{"a/leaf", module + "a/leaf/sub", true},
		{"a", bubbleTea, true},
		{"b", bubbleTea, false},
		{"b", "fmt", true},
	} {
		if got := table.allow(c.pkg, c.imports); got != c.want {
			t.Errorf("%s imports %s: allowed = %v", c.pkg, c.imports, got)
		}
	}
}
