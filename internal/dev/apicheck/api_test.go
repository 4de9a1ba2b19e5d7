package apicheck

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path"
	"strconv"
	"strings"
	"testing"
)

// A change turns one fixture into another and breaks the symbols in broken.
type change struct{ name, before, after, broken string }

func TestBreaks_incompatible(t *testing.T) {
	checkChanges(t, []change{
		{"removed", "func F(); var V int", "", "p.F p.V"},
		{"parameter", "func F(int)", "func F(int64)", "p.F"},
		{"result", "func F()", "func F() error", "p.F"},
		{"variadic", "func F(...int)", "func F([]int)", "p.F"},
		{"channel direction", "var V chan int", "var V <-chan int", "p.V"},
		{"variable to function", "var F func()", "func F()", "p.F"},
		{"constant value", "const (A = iota; B)", "const (A = iota; N; B)", "p.B"},
		{"constant type", "const A = 1", "const A int = 1", "p.A"},
		{"underlying type", "type T int", "type T string", "p.T"},
		{"fields", "type T struct{A, B int}", "type T struct{A bool}", "p.T.A p.T.B"},
		{"JSON key", "type T struct{A int `json:\"a\"`}", "type T struct{A int}", "p.T.A"},
		{"field of a literal promoted", "type T struct{A int}", "type T struct{e}; type e struct{A int}", "p.T.A"},
		{"ambiguous field", "type T struct{e}; type e struct{A int}", "type T struct{e; f}; type e struct{A int}; type f e", "p.T.A"},
		{"incomparable", "type T struct{a int}", "type T struct{a in.E} // type E struct{f func()}", "p.T"},
		{"pointer receiver", "type T int; func (T) M()", "type T int; func (*T) M()", "p.T.M"},
		{"interface grows", "type I interface{M()}", "type I interface{M(); N()}", "p.I"},
		{"embedded interface grows", "type I interface{M()}", "type I interface{in.I} // type I interface{M(); N()}", "p.I"},
		{"interface sealed", "type I interface{M()}", "type I interface{M(); n()}", "p.I"},
		{"sealed interface shrinks", "type I interface{M(); n()}", "type I interface{n()}", "p.I.M"},
		{"hidden interface grows", "func F(i); type i interface{M()}", "func F(i); type i interface{M(); N()}", "p.F#1"},
		{"hidden type shrinks", "func F() t; type t int; func (t) M()", "func F() t; type t int", "p.F#1.M"},
		{"method lost behind alias", "type T int; func (T) M()", "type T = in.U // type U int", "p.T.M"},
		{"copy instead of alias", "type T int; func F(T)", "type T in.T; func F(in.T) // type T int", "p.F"},
		{"alias split", "type A int; type B = A", "type A int; type B int", "p.B"},
		{"constraint", "func F[T ~int | ~uint](T) {}", "func F[T ~int](T) {}", "p.F"},
		{"type argument", "type G[T any] int; var V G[int]", "type G[T any] int; var V G[bool]", "p.V"},
	})
}

func TestBreaks_compatible(t *testing.T) {
	checkChanges(t, []change{
		{"additions", "type T struct{A int}", "type T struct{B, A, c int}; func (T) M(); func F()", ""},
		{"spelling", "func F[T any](a T, b byte, c any) {}", "func F[U any](x U, y uint8, z interface{}) {}", ""},
		{"moved", "type T struct{N *T}; func (T) M(); func F(T)", "type T = in.U; func F(in.U) // type U struct{N *U}; func (U) M()", ""},
		{"generic moved", "type G[T any] struct{A T}; var V G[int]", "type G[T any] = in.H[T]; var V G[int] // type H[U any] struct{A U}", ""},
		{"alias of an instance", "type T struct{A int}; var V T", "type T = in.G[int]; var V T // type G[U any] struct{A U}", ""},
		{"renamed with alias", "type T int; func F(T)", "type A int; type T = A; func F(A)", ""},
		{"alias reversed", "type A int; type B = A", "type B int; type A = B", ""},
		{"promoted", "type T struct{A, b int}; func (*T) M()", "type T struct{*in.E} // type E struct{*E; A int}; func (*E) M()", ""},
		{"embedding dissolved", "type T struct{e}; type e struct{A int}", "type T struct{A int}", ""},
		{"interface split", "type I interface{M(); N()}", "type I interface{N(); in.J} // type J interface{M()}", ""},
		{"sealed interface grows", "type I interface{m()}", "type I interface{m(); N()}", ""},
		{"hidden type exported", "func F() t; type t int", "func A() T; func F() T; type T int", ""},
		{"comparable", "type T struct{a []int}", "type T struct{a int}", ""},
		{"function to variable", "func F()", "var F = in.F // func F()", ""},
	})
}

func TestBreaks_twoReleases(t *testing.T) {
	const hidden = "func F() t; type t int; func (t) M()"
	for _, c := range []struct{ name, first, second, current, broken string }{
		{"removed from both", "func F()", "func F()", "", "p.F"},
		{"addition removed", "func F()", "func F(); func G()", "func F()", "p.G"},
		{"removal released", "func F()", "", "", "p.F"},
		{"grown interface released", "type I interface{M()}", "type I interface{M(); N()}", "type I interface{M(); N()}", "p.I"},
		{"unsealed interface grows", "type I interface{M(); m()}", "type I interface{M()}", "type I interface{M(); N()}", "p.I"},
		{"pointer receiver again", "type T int; func (*T) M()", "type T int; func (T) M()", "type T int; func (*T) M()", "p.T.M"},
		{"incomparable again", "type T struct{a []int}", "type T struct{a int}", "type T struct{a []int}", "p.T"},
		{"field of an old literal promoted", "type T struct{A int}", "type T struct{A, b int}", "type T struct{e}; type e struct{A int}", "p.T.A"},
		{"field of a new literal promoted", "type T struct{A, b int}", "type T struct{A int}", "type T struct{e}; type e struct{A int}", "p.T.A"},
		{"hidden type renamed", hidden, "func A() t;" + hidden, "func A() t;" + hidden, ""},
		{"renamed hidden type shrinks", hidden, "func A() t;" + hidden, "func A() t; func F() t; type t int", "p.F#1.M p.A#1.M"},
	} {
		t.Run(c.name, func(t *testing.T) { checkBreaks(t, []string{c.first, c.second}, c.current, c.broken) })
	}
}

func TestParseHistory_malformed(t *testing.T) {
	for _, text := range []string{"", "p.F: func()\n", "# 1\np.F\n"} {
		if _, err := ParseHistory(text); err == nil {
			t.Errorf("%q: no error", text)
		}
	}
}

func TestBreaks_packageWithoutExports(t *testing.T) {
	if got := Breaks(fixture(t, "").Describe(nil), API{}); len(got) != 1 {
		t.Errorf("breaks = %q, want the removed package", got)
	}
}

func TestAdditions_newMembers(t *testing.T) {
	released := fixture(t, "type T struct{A int}").Describe(nil)
	current := fixture(t, "type T struct{A, B int}; func (*T) M(...T) error; func f()").Describe(released)
	want := "p.T.B: field int\np.T.M: pointer method(...p.T) (error)\n"
	if got := Additions(released, current).String(); got != want {
		t.Errorf("additions = %q, want %q", got, want)
	}
}

func TestParse_missingDescription(t *testing.T) {
	if _, err := Parse("p.F\n"); err == nil {
		t.Error("no error")
	}
}

func checkChanges(t *testing.T, changes []change) {
	for _, c := range changes {
		t.Run(c.name, func(t *testing.T) { checkBreaks(t, []string{c.before}, c.after, c.broken) })
	}
}

// checkBreaks stores the released fixtures as a history, reads it back, and compares current with it.
func checkBreaks(t *testing.T, released []string, current, broken string) {
	var text string
	var previous API
	for i, source := range released {
		api := fixture(t, source).Describe(nil)
		text += Section(previous, Release{strconv.Itoa(i + 1), api})
		previous = api
	}
	releases, err := ParseHistory(text)
	must(t, err)
	breaks := fixture(t, current).Breaks(releases)
	var symbols []string
	for _, message := range breaks {
		symbol, _, _ := strings.Cut(message, ":")
		symbols = append(symbols, symbol)
	}
	if strings.Join(symbols, " ") != broken {
		t.Errorf("want breaks of [%s], got:\n%s", broken, strings.Join(breaks, "\n"))
	}
}

// fixture returns a module whose package p has the given declarations. Those after
// "//" go into the internal package in.
func fixture(t *testing.T, source string) Module {
	public, internal, _ := strings.Cut(source, "//")
	in := typeCheck(t, "m/internal/in", internal, nil)
	p := typeCheck(t, "m/p", `import "m/internal/in";`+public, in)
	return Module{Path: "m", Packages: []*types.Package{p}}
}

type onlyImport struct{ pkg *types.Package }

func (o onlyImport) Import(string) (*types.Package, error) { return o.pkg, nil }

func typeCheck(t *testing.T, importPath, source string, imported *types.Package) *types.Package {
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, "", "package "+path.Base(importPath)+";"+source, 0)
	must(t, err)
	cfg := types.Config{Importer: onlyImport{imported}, IgnoreFuncBodies: true}
	pkg, err := cfg.Check(importPath, fset, []*ast.File{file}, nil)
	must(t, err)
	return pkg
}
