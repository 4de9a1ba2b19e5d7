package scenarios

import (
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// updateVariable is the environment variable that makes [Verify] record new traces.
const updateVariable = "LOCKSTEP_UPDATE"

// Verify replays a scenario file, or all of them below a folder, by the rules of "lockstep verify":
//
//	func TestScenarios(t *testing.T) { scenarios.Verify(t, "testdata") }
//
// Each variant is a subtest, such as TestScenarios/crash.scn/watchdog. It fails if an expectation does
// not hold, or if its outcome differs from the recorded trace. A failure prints the command that opens
// its moment in the player. An invalid file, a variant without expectations and a folder without
// scenarios fail too. Harmless differences are only logged.
//
// With LOCKSTEP_UPDATE=1 in the environment, Verify formats each file and records the traces of all its
// variants in it, unless an expectation fails.
func Verify(t *testing.T, path string) {
	t.Helper()
	update := wantsUpdate(t)
	files, problems := Files(path)
	for _, err := range problems {
		t.Error(err)
	}
	for _, file := range files {
		t.Run(subtestName(path, file), func(t *testing.T) {
			t.Helper()
			verifyFile(t, file, update)
		})
	}
}

func wantsUpdate(t *testing.T) bool {
	t.Helper()
	value := os.Getenv(updateVariable)
	update, err := strconv.ParseBool(value)
	if value != "" && err != nil {
		t.Fatalf("%s is %q: set it to 1 to record new traces", updateVariable, value)
	}
	return update
}

// subtestName returns a file's path below the folder root, or its base name if root is the file itself.
func subtestName(root, file string) string {
	below, err := filepath.Rel(root, file)
	if err != nil || below == "." {
		return filepath.Base(file)
	}
	return filepath.ToSlash(below)
}

func verifyFile(t *testing.T, file string, update bool) {
	t.Helper()
	report := replayFile(t, file)
	for _, doubt := range runner.Doubts(report.Scenario, "", runner.Options{}) {
		t.Log("notice:", doubt)
	}
	if update {
		changed, err := report.Update(file)
		switch {
		case errors.Is(err, ErrFailing):
			t.Error(err) // the variants say which one
		case err != nil:
			t.Fatal(err)
		case changed:
			t.Log("updated", script.Printable(file))
			report = replayFile(t, file)
		}
	}
	// A test runs in its package's folder, but the user's shell may be anywhere.
	absolute, err := filepath.Abs(file)
	if err != nil {
		t.Fatal(err)
	}
	for _, result := range report.Results {
		t.Run(result.Variant, func(t *testing.T) {
			t.Helper()
			reportVariant(t, report, result.Variant, absolute)
		})
	}
	if report.Outdated() {
		t.Logf("to record it again: run this test with %s=1", updateVariable)
	}
}

func replayFile(t *testing.T, file string) *Report {
	t.Helper()
	sc, err := LoadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	report, err := Replay(t.Context(), sc)
	if err != nil {
		t.Fatal(err)
	}
	return report
}

func reportVariant(t *testing.T, report *Report, variant, file string) {
	t.Helper()
	for _, f := range report.Failures {
		if f.Variant == variant {
			t.Errorf("%v\nto see it: %s", f, f.Command(file))
		}
	}
	for _, n := range report.Notices {
		if n.Variant == variant {
			t.Log("notice:", n)
		}
	}
}
