package internal_test

import (
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"
	"testing"
)

const module = "github.com/lockstep-sim/lockstep/"

// A room is a group of folders on one floor, whose packages may import each other.
type room struct{ floor, index int }

// rules are the import rules in the section "Floors" of docs/architecture.md.
type rules struct {
	rooms     map[string]room     // by folder
	only      map[string][]string // by folder: all that it may import from outside itself
	parts     map[string][]string // by package: the packages below it, each of which may import those before it
	testsOnly []string
}

func parseRules(doc string) rules {
	_, section, _ := strings.Cut(doc, "## Floors")
	_, section, _ = strings.Cut(section, "```\n")
	section, _, _ = strings.Cut(section, "```")
	r := rules{rooms: map[string]room{}, only: map[string][]string{}, parts: map[string][]string{}}
	for line := range strings.Lines(section) {
		line, _, _ = strings.Cut(strings.ReplaceAll(line, ",", " "), "#")
		first, rest, _ := strings.Cut(line, " ")
		if floor, err := strconv.Atoi(first); err == nil {
			for i, folders := range strings.Split(rest, "│") {
				for _, folder := range strings.Fields(folders) {
					r.rooms[folder] = room{floor, i}
				}
			}
		} else if folders, ok := strings.CutPrefix(line, "only tests import"); ok {
			r.testsOnly = strings.Fields(folders)
		} else if folders, allowed, ok := strings.Cut(line, " imports only "); ok {
			r.only[strings.TrimSpace(folders)] = strings.Fields(allowed)
		} else if whole, parts, ok := strings.Cut(line, " has the parts "); ok {
			for part := range strings.FieldsSeq(parts) {
				r.parts[whole] = append(r.parts[whole], whole+"/"+part)
			}
		}
	}
	return r
}

func within(pkg string, folders ...string) bool {
	return slices.ContainsFunc(folders, func(f string) bool { return pkg == f || strings.HasPrefix(pkg, f+"/") })
}

// roomOf returns the room of the innermost folder around pkg; its floor is 0 if there is none.
func (r rules) roomOf(pkg string) room {
	for ; pkg != "."; pkg = path.Dir(pkg) {
		if found, ok := r.rooms[pkg]; ok {
			return found
		}
	}
	return room{}
}

// forbid returns why pkg must not import another package of the module, or "".
func (r rules) forbid(pkg, imported string) string {
	from, to := r.roomOf(pkg), r.roomOf(imported)
	switch {
	case within(pkg, r.testsOnly...):
		return ""
	case within(imported, r.testsOnly...):
		return "it is for tests only"
	case from.floor == 0 || to.floor == 0:
		return "one of the two has no floor"
	case from != to && from.floor <= to.floor:
		return "it is not on a lower floor"
	}
	for folder, allowed := range r.only {
		if within(pkg, folder) && !within(imported, folder) && !within(imported, allowed...) {
			return folder + " imports only " + strings.Join(allowed, ", ")
		}
	}
	for whole, parts := range r.parts {
		if !strings.HasPrefix(imported, whole+"/") {
			continue
		}
		switch i := slices.Index(parts, imported); {
		case i < 0:
			return "it is not listed as a part of " + whole
		case pkg != whole && slices.Index(parts, pkg) < i:
			return "only " + whole + " and its later parts may import it"
		}
	}
	return ""
}

func TestImports_followFloors(t *testing.T) {
	doc, err := os.ReadFile("../docs/architecture.md")
	if err != nil {
		t.Fatal(err)
	}
	r := parseRules(string(doc))
	if len(r.only) == 0 || len(r.parts) == 0 || len(r.testsOnly) == 0 {
		t.Fatalf("docs/architecture.md gives only these rules: %+v", r)
	}
	named := slices.Clone(r.testsOnly)
	for folder := range r.rooms {
		named = append(named, folder)
	}
	for folder, allowed := range r.only {
		named = append(append(named, folder), allowed...)
	}
	for _, parts := range r.parts {
		named = append(named, parts...)
	}
	for _, folder := range named {
		if _, err := os.Stat("../" + folder); err != nil {
			t.Errorf("docs/architecture.md names a missing folder: %v", err)
		}
	}
	for _, file := range sourceFiles(t) {
		checkImports(t, r, file)
	}
}

// The floors must keep the extras above the core, however the page is edited.
func TestImports_coreNeedsNoExtra(t *testing.T) {
	r := parseRules(readText(t, "docs/architecture.md"))
	extras := []string{"internal/extras", "internal/practice", "sim/breaktest"}
	imported := slices.Concat(glob(t, "internal/extras/*"), extras)
	for _, file := range sourceFiles(t) {
		pkg := path.Dir(file)
		if within(pkg, extras...) || within(pkg, "internal/cli", "examples") || within(pkg, r.testsOnly...) {
			continue
		}
		for _, extra := range imported {
			if r.forbid(pkg, extra) == "" {
				t.Fatalf("docs/architecture.md lets %s import %s", pkg, extra)
			}
		}
	}
}

func checkImports(t *testing.T, r rules, file string) {
	t.Helper()
	tree, err := parser.ParseFile(token.NewFileSet(), "../"+file, nil, parser.ImportsOnly)
	if err != nil {
		t.Fatal(err)
	}
	for _, imp := range tree.Imports {
		name := strings.Trim(imp.Path.Value, `"`)
		if name == "github.com/charmbracelet/bubbletea" {
			name = module + "tui" // whoever may import the one may import the other
		}
		if own, ok := strings.CutPrefix(name, module); ok {
			if why := r.forbid(path.Dir(file), own); why != "" {
				t.Errorf("%s imports %s, but %s (docs/architecture.md)", file, imp.Path.Value, why)
			}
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

func TestRules_forbid(t *testing.T) {
	r := parseRules("## Floors\n```\n" +
		"3  top, low/lifted  # not 1\n2  left │ right, annex\n1  low\n\n" +
		"top/p has the parts a, b\nleft imports only low/open\nonly tests import dev\n```\n4  stray\n")
	for imports, allowed := range map[string]bool{
		"top left": true, "top/a low/b": true, "right annex": true, "low/lifted right": true,
		"left low/open/a": true, "left/a left/b": true, "dev top": true,
		"low top": false, "right left": false, "left low": false, "right low/lifted": false,
		"top dev/a": false, "stray low": false, "top lower": false,
		"top/p top/p/a": true, "top/p/b top/p/a": true, "top top/p": true,
		"top/p/a top/p/b": false, "top top/p/a": false, "top/p top/p/c": false,
	} {
		pkg, imported, _ := strings.Cut(imports, " ")
		if why := r.forbid(pkg, imported); (why == "") != allowed {
			t.Errorf("%s imports %s: allowed = %v, but forbid returns %q", pkg, imported, allowed, why)
		}
	}
}
