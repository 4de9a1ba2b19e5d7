package practice

import (
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/dev/compat"
	"github.com/lockstep-sim/lockstep/internal/dev/libtest"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/sim/record/runfile"
)

// TestCheck_releasedFolder goes on with the folders that releases wrote, after the checkout
// that they point to was updated. Commit ab955ea had no exercises, and 304b3678 wrote the same files as 503d0aef.
// So did df87767d, 9fba1f8b and 6c0c5eb8, except for the comments and the order in go.mod.
func TestCheck_releasedFolder(t *testing.T) {
	for _, commit := range []string{
		"19a8ac36", "01572ea9", "4ddd3021", "74c40cf2", "503d0aef", "780b23f4", "6dfd2a08", "f91c3aa4",
	} {
		t.Run(commit, func(t *testing.T) {
			f := releasedFolder(t, commit)
			if e, open, err := f.Hint(); err != nil || e.Number != 3 || open != 2 || !strings.HasPrefix(e.Lesson, "redis/03") {
				t.Fatalf("Hint = %+v, %d, %v; want the second hint of the exercise on redis/03", e, open, err)
			}
			t.Run("check", func(t *testing.T) {
				sweep.Wide(t) // it may download the go.mod files of the release's libraries
				v, err := f.Check(t.Context())
				if err != nil || v.Passed || !strings.Contains(v.Text, "DEL") {
					t.Fatalf("Check = %q, %v; want the story of the DEL", v.Text, err)
				}
				_, err = runfile.ReadFile(f.Story())
				must(t, err)
			})
		})
	}
}

// TestCheck_releasedSolution checks that a solved exercise keeps its tick, and still passes.
// 503d0aef wrote the same files.
func TestCheck_releasedSolution(t *testing.T) {
	f := releasedFolder(t, "74c40cf2") // for its module files, which are the same in every exercise
	copyReleased(t, f, "74c40cf2/solved")
	if e, open, err := f.Exercise(); err != nil || !strings.HasPrefix(e.Lesson, "zookeeper/06") || open != 2 {
		t.Fatalf("Exercise = %+v, %d, %v; want the exercise on zookeeper/06 with two hints", e, open, err)
	}
	if !f.Solved() {
		t.Error("the exercise has lost its tick")
	}
	t.Run("check", func(t *testing.T) {
		sweep.Wide(t)
		if v, err := f.Check(t.Context()); err != nil || !v.Passed {
			t.Errorf("Check = %q, %v; want a pass", v.Text, err)
		}
	})
}

// ownReleases are the releases with folders of "own", oldest first. Each has the files that differ from the one before.
var ownReleases = []string{"304b3678", "df87767d"}

// TestOwn_releasedState reads the folders of "own" that releases wrote. Those in Python were started in Chinese.
func TestOwn_releasedState(t *testing.T) {
	for _, commit := range ownReleases {
		t.Run(commit, func(t *testing.T) { checkOwnState(t, commit) })
	}
}

func checkOwnState(t *testing.T, commit string) {
	for l, lang := range map[Language]i18n.Lang{Go: i18n.English, Java: i18n.English, Python: i18n.Chinese} {
		t.Run(string(l), func(t *testing.T) {
			f := releasedOwn(t, l)
			copyReleased(t, f, commit+"/own/started/"+string(l))
			if e, open, err := f.Exercise(); err != nil || e.Language != l || open != 0 || f.Solved() {
				t.Errorf("Exercise = %+v, %d, %v; want an unsolved one without hints", e, open, err)
			}
			copyReleased(t, f, commit+"/own/solved/"+string(l))
			if e, _, err := f.Exercise(); err != nil || e.Language != l || !f.Solved() {
				t.Errorf("Exercise = %+v, %v; want one that has kept its tick", e, err)
			}
			if got := f.StartedIn(); got != lang {
				t.Errorf("StartedIn = %q, want %q", got, lang)
			}
		})
	}
}

// The folder stores the failed attack by its number, and since df87767d the mistake by its name.
// This learner's lock has no watchdog yet.
func TestOwn_releasedHints(t *testing.T) {
	for commit, want := range map[string]int{"304b3678": 3, "df87767d": 2} {
		f := releasedOwn(t, Python)
		copyReleased(t, f, commit+"/own/halfway/python")
		e, open, err := f.Hint()
		must(t, err)
		if e.Lesson != "redis/05" || open != want || !strings.Contains(e.Hints[0], "check that it starts") {
			t.Errorf("%s: Hint = %+v, %d; want hint %d on a missing watchdog", commit, e, open, want)
		}
	}
}

// TestOwn_releasedFolders checks the folders of 304b3678, first as they were written, and then with a right lock
// and the model lock that df87767d wrote beside it.
func TestOwn_releasedFolders(t *testing.T) {
	for l, c := range map[Language]struct {
		needs   []string
		install string // as the release printed it
	}{
		Go:     {},
		Java:   {[]string{"java", "javac", "mvn"}, "mvn -q dependency:copy-dependencies"},
		Python: {[]string{"python3"}, "python3 -m pip install -q --target lib redis==8.2.1"},
	} {
		t.Run(string(l), func(t *testing.T) {
			if l == Go {
				sweep.Wide(t)
			} else if !*allAttempts {
				libtest.Need(t, c.needs...)
			}
			t.Parallel()
			f := releasedOwn(t, l)
			if c.install != "" {
				runIn(t, f, c.install)
			}
			wantVerdict(t, f, toolchains[l].file+`:\d+: [^\n]*(write|请实现) \w+`)
			for _, commit := range ownReleases {
				copyReleased(t, f, commit+"/own/solved/"+string(l))
			}
			if l == Go || *allAttempts {
				wantVerdict(t, f, solved)
			} else {
				wantFinalCheck(t, f)
			}
		})
	}
}

// wantFinalCheck checks that a lock passes every attack. It stops the final check, which is slow behind a driver.
func wantFinalCheck(t *testing.T, f Folder) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	f.Progress = func(activity string, _ int) {
		if strings.Contains(activity, "final check") {
			cancel()
		}
	}
	if v, err := f.Check(ctx); ctx.Err() == nil {
		t.Errorf("Check = %q, %v; want it to reach the final check", v.Text, err)
	}
}

// releasedFolder copies a release's folder. The fixture hides its module files from the go command.
func releasedFolder(t *testing.T, commit string) Folder {
	f := Folder{Dir: t.TempDir(), Lang: i18n.English}
	copyReleased(t, f, commit+"/exercise")
	checkout, err := filepath.Abs("../..")
	must(t, err)
	must(t, create(f.path("go.mod"), strings.Replace(read(t, f.path("go.mod.txt")), "CHECKOUT", filepath.ToSlash(checkout), 1)))
	must(t, os.Rename(f.path("go.sum.txt"), f.path("go.sum")))
	return f
}

// releasedOwn copies a folder that "practice start own" of 304b3678 wrote.
func releasedOwn(t *testing.T, l Language) Folder {
	f := Folder{Dir: t.TempDir(), Lang: i18n.English}
	if l == Go {
		f = releasedFolder(t, "503d0aef") // for its module files, which are the same
	}
	copyReleased(t, f, "304b3678/own/started/"+string(l))
	return f
}

// copyReleased copies a folder of the releases' test data into f, and replaces the files that exist.
func copyReleased(t *testing.T, f Folder, dir string) {
	t.Helper()
	dir = compat.Copy(t, dir)
	must(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() {
			return os.MkdirAll(f.path(name), 0o700)
		}
		return os.WriteFile(f.path(name), []byte(read(t, filepath.Join(dir, name))), 0o600)
	}))
}
