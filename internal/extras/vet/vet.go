// Package vet checks the three rules that let lock code run in virtual time: time comes
// from the injected clock, code waits only in a backend call or on that clock, and no
// mutex is held across a backend call. It reads syntax only, so the code need not build.
package vet

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// Breach is one line that breaks a rule.
type Breach struct {
	File   string `json:"file"`
	Line   int    `json:"line"`
	What   string `json:"what"`
	Why    string `json:"why"`
	Remedy string `json:"remedy"`
}

func (b Breach) String() string {
	return fmt.Sprintf("%s:%d: %s: %s; %s", b.File, b.Line, b.What, b.Why, b.Remedy)
}

// Report is the result of [Check].
type Report struct {
	Files    int      `json:"files"`    // how many were checked
	Breaches []Breach `json:"breaches"` // by file and line
}

// Check checks Go files, and folders with everything below them. In folders it skips
// tests, packages that import testing, vendor, and the names that the go command ignores.
// It fails if a file cannot be read or parsed, or if a path has no file to check.
func Check(paths ...string) (Report, error) {
	r, seen := Report{Breaches: []Breach{}}, map[string]bool{}
	for _, path := range paths {
		files, err := load(filepath.Clean(path))
		if err != nil {
			return Report{}, err
		}
		if len(files) == 0 {
			return Report{}, fmt.Errorf("%s has no Go files other than test code", path)
		}
		for _, f := range files {
			if !seen[f.path] {
				seen[f.path] = true
				r.Breaches = append(r.Breaches, check(f)...)
			}
		}
	}
	r.Files = len(seen)
	slices.SortStableFunc(r.Breaches, func(a, b Breach) int {
		return cmp.Or(cmp.Compare(a.File, b.File), a.Line-b.Line)
	})
	return r, nil
}

// source is one parsed file.
type source struct {
	path   string
	fset   *token.FileSet
	syntax *ast.File
}

func load(path string) ([]source, error) {
	if info, err := os.Stat(path); err != nil || !info.IsDir() {
		f, err := parse(path)
		return []source{f}, err
	}
	packages := map[string][]source{}
	root := path + string(filepath.Separator) // follows a link to a folder
	err := filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil || path == root:
			return err
		case d.IsDir() && ignored(d.Name()):
			return filepath.SkipDir
		case d.IsDir() || ignored(d.Name()) || filepath.Ext(path) != ".go":
			return nil
		}
		f, err := parse(path)
		packages[filepath.Dir(path)] = append(packages[filepath.Dir(path)], f)
		return err
	})
	if err != nil {
		return nil, err
	}
	return slices.Concat(slices.DeleteFunc(slices.Collect(maps.Values(packages)), supportsTests)...), nil
}

func ignored(name string) bool {
	hidden := name[0] == '.' || name[0] == '_'
	return hidden || name == "testdata" || name == "vendor" || strings.HasSuffix(name, "_test.go")
}

func supportsTests(files []source) bool {
	return slices.ContainsFunc(files, func(f source) bool { return importName(f.syntax, "testing") != "" })
}

func parse(path string) (source, error) {
	info, err := os.Stat(path)
	if err != nil {
		return source{}, err
	}
	if !info.Mode().IsRegular() || filepath.Ext(path) != ".go" {
		return source{}, fmt.Errorf("%s is neither a folder nor a Go file", path)
	}
	fset := token.NewFileSet()
	syntax, err := parser.ParseFile(fset, path, nil, parser.ParseComments|parser.SkipObjectResolution)
	return source{path, fset, syntax}, err
}
