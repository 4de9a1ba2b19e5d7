package twins

import (
	"go/parser"
	"go/token"
	"path/filepath"
	"strings"
	"testing"
)

func translateBody(body string) (string, error) {
	return Translate("impl/plain/p/lock.go", "// Package p.\npackage p\n\nfunc f() {\n"+body+"\n}\n\nvar last int\n")
}

func TestTranslate_keepsLines(t *testing.T) {
	twin, err := translateBody(`	go g(time.Now())
	select {
	case <-time.After(time.Second): // why
		return

	case <-ctx.Done():
	}
	select {
	case x := <-c:
	}
	<-done`)
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		"twin.Go(ctx, g, twin.Now(ctx))",
		"switch twin.Select(ctx, twin.After(ctx, time.Second), ctx.Done()) {\n\tcase 0: // why\n\t\treturn\n\n\tcase 1:\n\t}",
		"switch x := twin.Closed(c); twin.Select(ctx, c) {",
		"twin.Select(ctx, done)",
	} {
		if !strings.Contains(twin, want) {
			t.Errorf("the twin lacks %q:\n%s", want, twin)
		}
	}
	set := token.NewFileSet()
	tree, err := parser.ParseFile(set, "sim/internal/twin/locks/p.go", twin, 0)
	if err != nil {
		t.Fatal(err)
	}
	if at := set.Position(tree.Decls[len(tree.Decls)-1].Pos()); filepath.ToSlash(at.Filename) != "impl/plain/p/lock.go" || at.Line != 18 {
		t.Errorf("the last declaration is at %v, want line 18 of the original", at)
	}
}

func TestTranslate_refusals(t *testing.T) {
	for body, refused := range map[string]string{
		"time.Sleep(1)":                      "time.Sleep",
		"f := time.Now":                      "time.Now",
		"context.WithDeadline(ctx, t)":       "context.WithDeadline",
		"var mu sync.Mutex":                  "sync.Mutex",
		"rand.Int()":                         "rand.Int",
		"zk.Connect(nil, 1)":                 "zk.Connect",
		"c <- 1":                             "c <- 1",
		"x := <-c":                           "<-c",
		"for range c {\n}":                   "for range c {",
		"select {\ndefault:\n}":              "default:",
		"select {\ncase x, ok := <-c:\n}":    "case x, ok := <-c:",
		"select {\ncase <-c:\nc <- 2\n}":     "c <- 2",
		"go func() { time.Tick(1) }()":       "time.Tick",
		"go g(func() { time.NewTimer(1) }) ": "time.NewTimer",
	} {
		if _, err := translateBody(body); err == nil || !strings.Contains(err.Error(), "cannot run "+refused) {
			t.Errorf("%q gives the error %v, want a refusal of %s", body, err, refused)
		}
	}
}
