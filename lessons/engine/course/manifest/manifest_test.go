package manifest

import (
	"io/fs"
	"os"
	"path"
	"slices"
	"testing"

	"github.com/lockstep-sim/lockstep/scenarios"
)

// These tests cannot import package lessons, which imports this one.
func init() { SetFiles(os.DirFS("../../..")) }

func TestFiles_belongToLessons(t *testing.T) {
	names, err := fs.Glob(files, "*/[0-9]*/*")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range names {
		if !slices.Contains(scenarios.List(), path.Dir(name)) {
			t.Errorf("%s%s belongs to no lesson", folder, name)
		}
		known := []string{"lesson.yaml", "screens.yaml", "notes.yaml", "en.md", "zh.md", "puzzle.scn", "puzzle.json", "strips.golden"}
		if !slices.Contains(known, path.Base(name)) {
			t.Errorf("%s%s is never read; give it one of the names %q", folder, name, known)
		}
	}
}

func TestOf_unknownID(t *testing.T) {
	for _, id := range []string{"", "order", "redis", "redis/02", "redis/02-mine", "./redis/02-del-mis-delete"} {
		if m := Of(id); m.Headline != "" || m.Variants != nil {
			t.Errorf("%q has the manifest %+v", id, m)
		}
	}
}
