package vet

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"
)

// A line "// want WHAT" announces a breach in the next line of code; good.go has none.
func TestCheck_announcedBreaches(t *testing.T) {
	r, err := Check("testdata", "testdata/breaches.go")
	if err != nil || r.Files != 2 {
		t.Fatalf("%d files, %v", r.Files, err)
	}
	var got []string
	for _, b := range r.Breaches {
		got = append(got, fmt.Sprintf("%s:%d %s", b.File, b.Line, b.What))
		if b.Why == "" || b.Remedy == "" {
			t.Errorf("%s: no reason or no remedy", b)
		}
	}
	if want := announced(t, filepath.Join("testdata", "breaches.go")); len(want) < 20 || !slices.Equal(got, want) {
		t.Errorf("got  %q\nwant %q", got, want)
	}
}

func TestCheck_skipsTestCode(t *testing.T) {
	dir, bad := t.TempDir(), &fstest.MapFile{Data: []byte("package p; func f() { go f() }")}
	if err := os.CopyFS(dir, fstest.MapFS{
		"a/a.go": bad, "a/a_test.go": bad, "vendor/v.go": bad, ".git/g.go": bad, "testdata/t.go": bad,
		"help/a.go": bad, "help/b.go": {Data: []byte(`package p; import "testing"`)},
	}); err != nil {
		t.Fatal(err)
	}
	if r, err := Check(dir); err != nil || r.Files != 1 || len(r.Breaches) != 1 {
		t.Errorf("got %v, %v", r, err)
	}
}

var wanted = regexp.MustCompile(`^\s*// want (.+)$`)

func announced(t *testing.T, path string) (want []string) {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	var pending []string
	for i, line := range strings.Split(string(text), "\n") {
		if m := wanted.FindStringSubmatch(line); m != nil {
			pending = append(pending, m[1])
			continue
		}
		for _, what := range pending {
			want = append(want, path+":"+strconv.Itoa(i+1)+" "+what)
		}
		pending = nil
	}
	return want
}
