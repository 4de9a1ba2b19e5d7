package apicheck

import (
	"flag"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/golden"
)

var record = flag.String("record", "", "if the file of the latest release is missing, create it from the source in this `folder`")

const (
	root     = "../../.."
	nextFile = root + "/api/next.txt"
)

// releases are the released commits, oldest first. Each has a file in api/.
var releases = []string{"ab955ea", "19a8ac36", "01572ea9", "4ddd3021", "74c40cf2", "503d0aef"}

func releaseFile(commit string) string { return root + "/api/" + commit + ".txt" }

func TestAPI(t *testing.T) {
	latest := releaseFile(releases[len(releases)-1])
	if _, err := os.Stat(latest); os.IsNotExist(err) && *record != "" {
		golden.Write(t, latest, load(t, *record).Describe(nil).String())
	}
	module := load(t, root)
	for _, commit := range releases {
		t.Run(commit, func(t *testing.T) {
			released := withOneLang(read(t, releaseFile(commit)))
			for _, message := range Breaks(released, module.Describe(released)) {
				t.Error(message)
			}
		})
	}
	if t.Failed() {
		return
	}
	t.Run("additions", func(t *testing.T) {
		released := withOneLang(read(t, latest))
		added := Additions(released, module.Describe(released))
		golden.Check(t, nextFile, added.String())
	})
}

// withOneLang rewrites a release in which tui.Lang and lessons.Lang were two string types.
// They are one type now, so conversions between them still compile.
func withOneLang(released API) API {
	for symbol, description := range released {
		released[symbol] = strings.ReplaceAll(description, "tui.Lang", "lessons.Lang")
	}
	released["tui.Lang"] = "type = lessons.Lang"
	return released
}

func load(t *testing.T, dir string) Module {
	t.Helper()
	// The test cache does not see what go list reads. Listing the folders makes
	// a changed source file invalidate the cached result.
	must(t, filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		isSubfolder := err == nil && d.IsDir() && path != dir
		if isSubfolder && (strings.HasPrefix(d.Name(), ".") || d.Name() == "testdata") {
			return fs.SkipDir
		}
		return err
	}))
	m, err := Load(t.Context(), dir)
	must(t, err)
	return m
}

func read(t *testing.T, file string) API {
	t.Helper()
	text, err := os.ReadFile(file)
	must(t, err)
	api, err := Parse(string(text))
	must(t, err)
	return api
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
