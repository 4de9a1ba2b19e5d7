package practice

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/analysis/recording"
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
)

// TestCheck_releasedFolder goes on with the folders that releases wrote, after the checkout
// that they point to was updated. Commit ab955ea had no exercises.
func TestCheck_releasedFolder(t *testing.T) {
	for _, commit := range []string{"19a8ac36", "01572ea9", "4ddd3021", "74c40cf2", "503d0aef"} {
		t.Run(commit, func(t *testing.T) {
			f := releasedFolder(t, commit)
			if e, open, err := f.Hint(); err != nil || e.Number != 3 || open != 2 || !strings.HasPrefix(e.Lesson, "redis/03") {
				t.Fatalf("Hint = %+v, %d, %v; want the second hint of the exercise on redis/03", e, open, err)
			}
			t.Run("check", func(t *testing.T) {
				sweep.Only(t) // it may download the release's version of go-redis, and compiles the simulator with it
				v, err := f.Check(t.Context())
				if err != nil || v.Passed || !strings.Contains(v.Text, "DEL") {
					t.Fatalf("Check = %q, %v; want the story of the DEL", v.Text, err)
				}
				_, err = recording.ReadFile(f.Story())
				must(t, err)
			})
		})
	}
}

// TestCheck_releasedSolution checks that a solved exercise keeps its tick, and still passes.
// 503d0aef wrote the same files.
func TestCheck_releasedSolution(t *testing.T) {
	f := releasedFolder(t, "74c40cf2") // for its module files, which are the same in every exercise
	for _, name := range []string{"lock.go", "check/main.go", "practice.json"} {
		must(t, os.WriteFile(f.path(name), []byte(read(t, "../dev/compat/testdata/74c40cf2/solved/"+name)), 0o600))
	}
	if e, open, err := f.Exercise(); err != nil || !strings.HasPrefix(e.Lesson, "zookeeper/06") || open != 2 {
		t.Fatalf("Exercise = %+v, %d, %v; want the exercise on zookeeper/06 with two hints", e, open, err)
	}
	if !f.Solved() {
		t.Error("the exercise has lost its tick")
	}
	t.Run("check", func(t *testing.T) {
		sweep.Only(t)
		if v, err := f.Check(t.Context()); err != nil || !v.Passed {
			t.Errorf("Check = %q, %v; want a pass", v.Text, err)
		}
	})
}

// releasedFolder copies a release's folder. The fixture hides its module files from the go command.
func releasedFolder(t *testing.T, commit string) Folder {
	f := Folder{Dir: t.TempDir(), Lang: i18n.English}
	must(t, os.CopyFS(f.Dir, os.DirFS("../dev/compat/testdata/"+commit+"/exercise")))
	checkout, err := filepath.Abs("../..")
	must(t, err)
	must(t, create(f.path("go.mod"), strings.Replace(read(t, f.path("go.mod.txt")), "CHECKOUT", filepath.ToSlash(checkout), 1)))
	must(t, os.Rename(f.path("go.sum.txt"), f.path("go.sum")))
	return f
}
