package apicheck

import (
	"flag"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/golden"
)

var release = flag.String("release", "", "append the API of this `commit` to api/released.txt")

const (
	root         = "../../.."
	releasedFile = root + "/api/released.txt"
	nextFile     = root + "/api/next.txt"
)

func TestAPI(t *testing.T) {
	if *release != "" {
		addRelease(t, *release)
	}
	_, releases := readHistory(t)
	for _, r := range releases {
		mergeLangs(r.API)
	}
	module := load(t, root)
	if breaks := module.Breaks(releases); len(breaks) > 0 {
		t.Fatal(strings.Join(breaks, "\n"))
	}
	latest := releases[len(releases)-1].API
	current := module.Describe(latest)
	if symbols := refused(latest, current, exceptions); len(symbols) > 0 {
		t.Fatalf("machinery and antipattern packages may not grow; api/README.md says what to do instead:\n%s",
			strings.Join(symbols, "\n"))
	}
	golden.Check(t, nextFile, Additions(latest, current).String())
}

// addRelease appends the API of a commit to the history. It takes the source from git.
func addRelease(t *testing.T, commit string) {
	text, releases := readHistory(t)
	for _, r := range releases {
		if r.Commit == commit {
			t.Fatalf("%s is already in api/released.txt", commit)
		}
	}
	source := t.TempDir()
	git(t, "clone", "--shared", "--no-checkout", root, source)
	git(t, "-C", source, "checkout", commit, "--")
	next := Release{commit, load(t, source).Describe(nil)}
	golden.Write(t, releasedFile, text+Section(releases[len(releases)-1].API, next))
}

func git(t *testing.T, args ...string) {
	t.Helper()
	if out, err := exec.CommandContext(t.Context(), "git", args...).CombinedOutput(); err != nil {
		t.Fatalf("git %s: %v\n%s", strings.Join(args, " "), err, out)
	}
}

// mergeLangs rewrites a release in which tui.Lang and lessons.Lang were two string types.
// They are one type now, so conversions between them still compile.
func mergeLangs(released API) {
	for symbol, description := range released {
		released[symbol] = strings.ReplaceAll(description, "tui.Lang", "lessons.Lang")
	}
	released["tui.Lang"] = "type = lessons.Lang"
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

func readHistory(t *testing.T) (text string, releases []Release) {
	t.Helper()
	data, err := os.ReadFile(releasedFile)
	must(t, err)
	releases, err = ParseHistory(string(data))
	must(t, err)
	return string(data), releases
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
