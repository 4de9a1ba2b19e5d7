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

func TestManifests_matchTheLessons(t *testing.T) {
	for _, id := range scenarios.List() {
		sc, err := scenarios.Load(id)
		if err != nil {
			t.Fatal(err)
		}
		name := id + "/lesson.yaml"
		src, err := readFile(name)
		if err != nil {
			t.Errorf("%s%s is missing", folder, name)
			continue
		}
		m, err := Parse(folder+name, src)
		if err == nil {
			err = m.Check(sc)
		}
		if err != nil {
			t.Error(err)
		}
	}
	names, err := fs.Glob(files, "*/[0-9]*/*.y*ml")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range names {
		if !slices.Contains(scenarios.List(), path.Dir(name)) {
			t.Errorf("%s%s belongs to no lesson", folder, name)
		}
		known := []string{"lesson.yaml", "screens.yaml", "notes.yaml"}
		if !slices.Contains(known, path.Base(name)) {
			t.Errorf("%s%s is never read; give it one of the names %q", folder, name, known)
		}
	}
}

func TestOrder_hasEachLessonOnce(t *testing.T) {
	ids := Order()
	for i, id := range ids {
		if !slices.Contains(scenarios.List(), id) || slices.Index(ids, id) < i {
			t.Errorf("%s%s: the lesson %q is unknown or listed twice", folder, orderFile, id)
		}
	}
	for _, id := range scenarios.List() {
		if !slices.Contains(ids, id) {
			t.Errorf("%s%s lacks %s", folder, orderFile, id)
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
