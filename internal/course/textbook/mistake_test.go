package textbook

import (
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/lockstep-sim/lockstep/impl"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

var update = flag.Bool("update", false, "rewrite the copies in impl/textbook/wrong")

// copies returns the file that each mistake should have.
func copies(t *testing.T) (out []string) {
	for _, file := range impl.Files() {
		if name, ok := strings.CutSuffix(file, ".diff"); ok {
			out = append(out, name+".go")
		}
	}
	if len(out) == 0 {
		t.Fatal("found no mistakes")
	}
	return out
}

func TestCopies_areCurrent(t *testing.T) {
	for _, file := range copies(t) {
		c, err := newCopy(file)
		if err != nil {
			t.Error(err)
			continue
		}
		onDisk := filepath.Join("../../..", file)
		if *update {
			if err := os.WriteFile(onDisk, []byte(c.source), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		got, _ := os.ReadFile(onDisk) // a missing file shows as a difference
		if diff := cmp.Diff(string(got), c.source); diff != "" {
			t.Errorf("%s is out of date; run this test with -update (-file +generated):\n%s", file, diff)
		}
	}
	for _, file := range impl.Files() {
		if strings.HasPrefix(file, wrongFolder) && strings.HasSuffix(file, ".go") && file != wrongFolder+"doc.go" && !slices.Contains(copies(t), file) {
			t.Errorf("%s has no .diff file", file)
		}
	}
}

func linesOf(t *testing.T, file string) []string {
	t.Helper()
	text, err := impl.Source(file)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(text, "\n")
}

func part(lines []string, l catalog.Lines) []string { return lines[l.First-1:][:l.Count] }

func TestMistake_plainDelete(t *testing.T) {
	m := Mistake("redis/textbook-plain-delete")
	if m == nil || m.Right != "impl/textbook/onredis/lock.go" || m.Wrong != "impl/textbook/wrong/plain_delete.go" || len(m.Edits) != 1 {
		t.Fatalf("Mistake = %+v", m)
	}
	right, wrong := part(linesOf(t, m.Right), m.Edits[0].Right), part(linesOf(t, m.Wrong), m.Edits[0].Wrong)
	if len(right) != 3 || !strings.Contains(right[0], "release.lua") || len(wrong) != 1 || !strings.Contains(wrong[0], `"DEL"`) {
		t.Errorf("%q become %q, want the script to become DEL", right, wrong)
	}
}

// Without their edits and headers, the two files must be equal but for the names of the types.
func TestMistake_editsAreTheWholeDifference(t *testing.T) {
	for _, file := range copies(t) {
		c, err := newCopy(file)
		if err != nil {
			t.Fatal(err)
		}
		right := strings.Split(renameTypes(strings.Join(linesOf(t, c.Right), "\n"), typeName(file)), "\n")
		wrong := linesOf(t, c.Wrong)
		for _, e := range slices.Backward(c.Edits) {
			right = slices.Delete(right, e.Right.First-1, e.Right.First-1+e.Right.Count)
			wrong = slices.Delete(wrong, e.Wrong.First-1, e.Wrong.First-1+e.Wrong.Count)
		}
		body := func(lines []string) string { return strings.Join(lines[slices.Index(lines, ")")+1:], "\n") }
		if diff := cmp.Diff(strings.Fields(body(right)), strings.Fields(body(wrong))); diff != "" {
			t.Errorf("%s differs outside its edits:\n%s", file, diff)
		}
	}
}

func TestMistake_otherKinds(t *testing.T) {
	for _, kind := range []string{"", "redis", "redis/plain-delete", "redis/textbook", "redis/textbook-", "redis/textbook-no-such"} {
		if m := Mistake(kind); m != nil {
			t.Errorf("Mistake(%q) = %+v, want nil", kind, m)
		}
	}
}

func TestApply_needsOneMatch(t *testing.T) {
	for hunk, want := range map[string]string{"-a\n+x": "in 2 places", "-c\n+x": "in 0 places"} {
		if _, err := new(wrongCopy).apply([]string{"a", "b", "a"}, []string{hunk}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("apply(%q) = %v, want an error with %q", hunk, err, want)
		}
	}
}
