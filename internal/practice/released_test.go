package practice

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/analysis/recording"
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
)

// TestCheck_releasedFolder goes on with a folder that 19a8ac36 wrote, after the checkout
// that it points to was updated. Commit ab955ea had no exercises.
func TestCheck_releasedFolder(t *testing.T) {
	f := Folder{Dir: t.TempDir(), Lang: i18n.English}
	must(t, os.CopyFS(f.Dir, os.DirFS("../dev/compat/testdata/19a8ac36/exercise")))
	if e, open, err := f.Hint(); err != nil || e.Number != 3 || open != 2 || !strings.HasPrefix(e.Lesson, "redis/03") {
		t.Fatalf("Hint = %+v, %d, %v; want the second hint of the exercise on redis/03", e, open, err)
	}
	if testing.Short() {
		t.Skip("the rest links a program")
	}

	// The fixture hides its go.mod from the go command, and lacks the copy of lockstep's go.sum.
	checkout, err := filepath.Abs("../..")
	must(t, err)
	must(t, create(f.path("go.mod"), strings.Replace(read(t, f.path("go.mod.txt")), "CHECKOUT", filepath.ToSlash(checkout), 1)))
	must(t, create(f.path("go.sum"), read(t, "../../go.sum")))
	t.Setenv("GOPROXY", "off")

	v, err := f.Check(t.Context())
	if err != nil || v.Passed || !strings.Contains(v.Text, "DEL") {
		t.Fatalf("Check = %q, %v; want the story of the DEL", v.Text, err)
	}
	_, err = recording.ReadFile(f.Story())
	must(t, err)
}
