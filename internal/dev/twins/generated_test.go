package twins

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/impl"
	"github.com/lockstep-sim/lockstep/internal/dev/golden"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/plain"
)

const (
	root       = "../../.."
	twinFolder = "sim/internal/twin/locks/"
)

// workFiles are the hand-written files of work under a lock.
var workFiles = []string{
	plain.VariantFolder + "files-until-lost/files.go",
	plain.VariantFolder + "key-guarded/key.go",
	plain.VariantFolder + "like/like.go",
	plain.VariantFolder + "row-fenced/row.go",
	plain.VariantFolder + "stock-in-lock/stock.go",
}

// generated returns the content that each generated file should have.
func generated(t *testing.T) map[string]string {
	files := map[string]string{}
	addTwin := func(file, source string) {
		twin, err := Translate(file, source)
		if err != nil {
			t.Fatal(err)
		}
		files[twinFolder+path.Base(path.Dir(file))+"/"+path.Base(file)] = twin
	}
	for _, file := range append(slicex.Map(plain.Kinds(), plain.File), workFiles...) {
		source, err := impl.Source(file)
		if err != nil {
			t.Fatal(err)
		}
		addTwin(file, source)
	}
	for _, name := range impl.Variants() {
		v, err := impl.NewVariant(name)
		if err != nil {
			t.Fatal(err)
		}
		files[v.File] = v.Source
		addTwin(v.File, v.Source)
	}
	return files
}

func TestGenerated_isCurrent(t *testing.T) {
	files := generated(t)
	for file, want := range files {
		golden.Check(t, filepath.Join(root, file), want)
	}
	for _, folder := range []string{twinFolder, plain.VariantFolder} {
		found, err := fs.Glob(os.DirFS(root), folder+"*/*.go")
		if err != nil {
			t.Fatal(err)
		}
		for _, file := range found {
			if files[file] == "" && !slices.Contains(workFiles, file) && !strings.HasSuffix(file, "_test.go") {
				t.Errorf("nothing generates %s: delete it", file)
			}
		}
	}
}
