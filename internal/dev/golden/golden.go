// Package golden compares a test's result with a committed file. It defines the -update flag,
// which rewrites such files in every package whose tests import it.
package golden

import (
	"flag"
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"
)

var update = flag.Bool("update", false, "rewrite golden and generated files")

// Updating reports whether -update is set. It is for tests that write their files in another way.
func Updating() bool { return *update }

// Check fails the test if the file's content differs from got. With -update, it writes the file instead.
func Check(t testing.TB, path, got string) {
	t.Helper()
	if *update {
		Write(t, path, got)
		return
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Errorf("%v; run this test with -update to create the file", err)
	} else if string(want) != got {
		t.Errorf("%s is out of date; if the change is intended, run this test with -update (-file +now):\n%s",
			path, cmp.Diff(string(want), got))
	}
}

// Write writes a file even without -update, and creates its folder if needed.
func Write(t testing.TB, path, content string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(content), 0o644); err != nil {
		t.Fatal(err)
	}
}
