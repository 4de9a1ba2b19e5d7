package trace

import (
	"bytes"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	slot = regexp.MustCompile(`\{[1-9]\}`)
	word = regexp.MustCompile(`[a-z]{2}`)
	han  = regexp.MustCompile(`\p{Han}`)
)

func slots(templates ...string) []string {
	return slices.Compact(slices.Sorted(slices.Values(slot.FindAllString(strings.Join(templates, ""), -1))))
}

func TestWordings_translated(t *testing.T) {
	for _, w := range slices.Concat(eventWords, reasonWords, partWords, replyWords, termWords) {
		en, zh := w.text.En, w.text.Zh
		all := slots(en, w.short.En, w.short.Zh, w.sentence.En, w.sentence.Zh)
		switch {
		case *wordings[w.id] != w:
			t.Errorf("%s has two rows", w.id)
		case word.MatchString(en) && !han.MatchString(zh):
			t.Errorf("%s has no Chinese", w.id)
		case !slices.Equal(all, slots(en)) || !slices.Equal(all, slots(zh)):
			t.Errorf("%s: the templates use different arguments", w.id)
		case !slices.Equal(slots(w.sentence.En), slots(w.sentence.Zh)), w.duration > len(all):
			t.Errorf("%s: the sentence or the duration does not fit the arguments", w.id)
		}
	}
}

func TestWordings_predicateBeginsWithVerb(t *testing.T) {
	verb := regexp.MustCompile(`^(no longer )?[a-z]+s\b`)
	for _, w := range eventWords {
		if want := verb.MatchString(w.text.En) && !strings.HasPrefix(w.text.En, "its "); w.predicate != want {
			t.Errorf("%s: %q is declared with predicate = %v", w.id, w.text.En, w.predicate)
		}
	}
}

// Reading the source also covers the facts that no scenario produces.
func TestNewFact_callsMatchWordings(t *testing.T) {
	calls := 0
	err := filepath.WalkDir("../..", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		src, err := os.ReadFile(path)
		if !bytes.Contains(src, []byte("NewFact(")) {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, src, 0)
		for n := range ast.Preorder(file) {
			if id, args, ok := factCall(n); ok {
				calls++
				if w, known := wordings[id]; !known || len(slots(w.text.En)) != args {
					t.Errorf("%s: no wording for %q with %d arguments", path, id, args)
				}
			}
		}
		return err
	})
	if err != nil || calls == 0 {
		t.Fatalf("found %d calls; error: %v", calls, err)
	}
}

// factCall recognizes a call of NewFact with a constant id.
func factCall(n ast.Node) (id string, args int, ok bool) {
	call, ok := n.(*ast.CallExpr)
	if !ok || !strings.HasSuffix(types.ExprString(call.Fun), "NewFact") {
		return "", 0, false
	}
	_, ok = call.Args[0].(*ast.BasicLit)
	return strings.Trim(types.ExprString(call.Args[0]), `"`), len(call.Args) - 1, ok
}
