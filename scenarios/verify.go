package scenarios

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/schedule"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// updateVariable is the environment variable that makes [Verify] record new traces.
const updateVariable = "LOCKSTEP_UPDATE"

// Verify replays a scenario file, or all of them below a folder, by the rules of "lockstep verify":
//
//	func TestScenarios(t *testing.T) { scenarios.Verify(t, "testdata") }
//
// Each variant is a subtest, such as TestScenarios/crash.scn/watchdog. It fails if an expectation does
// not hold, or if its outcome differs from the recorded trace. A file explains its first failing variant
// and every wrong verdict, as [Report.Explain] does. An invalid file, a variant without a verdict and a folder
// without scenarios fail too. Notices are only logged. A folder's files with a [SkipReason] are skipped, but the
// test fails if that leaves none.
//
// A file with puzzle lines has a further subtest, "puzzle", which logs a win for each variant that has one. It fails if
// the file cannot be a fair puzzle, or if an order breaks a variant on its "puzzle holds" line. To be quick, it stops
// at a variant's first win, which may be longer than the one that "lockstep verify" reports.
//
// With LOCKSTEP_UPDATE=1 in the environment, Verify formats each file and records the traces of all its
// variants in it, unless an expectation fails.
func Verify(t *testing.T, path string) {
	t.Helper()
	verifyAll(t.Context(), t, path)
}

func verifyAll(ctx context.Context, t *testing.T, path string) {
	t.Helper()
	update := wantsUpdate(t)
	files, problems := Files(path)
	for _, err := range problems {
		t.Error(err)
	}
	skipped := 0
	for _, file := range files {
		t.Run(subtestName(path, file), func(t *testing.T) {
			t.Helper()
			defer func() {
				if t.Skipped() {
					skipped++
				}
			}()
			sc := mustLoad(t, file)
			if reason := SkipReason(sc); reason != "" && file != path {
				t.Skip(reason)
			}
			switch misfit := misfitIn(ctx, sc); {
			case misfit == "":
				verifyFile(ctx, t, sc, file, update)
			case file == path:
				t.Fatal(script.Printable(file), misfit)
			default:
				t.Skip("it", misfit)
			}
		})
	}
	if skipped > 0 && skipped == len(files) {
		t.Errorf("%s: nothing was checked, because every scenario was skipped", script.Printable(path))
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

func verifyFile(ctx context.Context, t *testing.T, sc *script.Scenario, file string, update bool) {
	t.Helper()
	report := mustReplay(ctx, t, sc)
	for _, doubt := range runner.Doubts(report.Scenario, "", nil) {
		t.Log("notice:", doubt)
	}
	if update {
		changed, err := report.Update(file)
		switch {
		case errors.Is(err, ErrFailing):
			t.Error(err) // the lines below say which one
		case err != nil:
			t.Fatal(err)
		case changed:
			t.Log("updated", script.Printable(file))
			report = mustReplay(ctx, t, mustLoad(t, file))
		}
		for _, n := range report.Unrecorded() {
			t.Log("notice:", n)
		}
	}
	// A test runs in its package's folder, but the user's shell may be anywhere.
	absolute, err := filepath.Abs(file)
	if err != nil {
		t.Fatal(err)
	}
	reportVariants(t, report, absolute)
	if hint := report.RecordHint("run this test with " + updateVariable + "=1"); hint != "" {
		t.Log(hint)
	}
	if sc.IsPuzzle() && report.OK() {
		t.Run("puzzle", func(t *testing.T) { verifyPuzzle(ctx, t, report.Scenario) })
	}
}

// progressGap is the time between two lines of a long search's progress, which "go test -v" shows.
const progressGap = 5 * time.Second

func verifyPuzzle(ctx context.Context, t *testing.T, sc *script.Scenario) {
	t.Helper()
	last := time.Now()
	solver := schedule.Solver{Progress: func(variant string, positions int) {
		if time.Since(last) >= progressGap {
			t.Logf("searching %s: %d positions", variant, positions)
			last = time.Now()
		}
	}}
	solution, err := solver.Verdicts(ctx, sc)
	if schedule.OtherSearchMayPass(ctx, err) { // "lockstep verify" passes a file if either gets through
		solution, err = solver.Solve(ctx, sc)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Log(strings.Join(PuzzleLines(sc, solution), "\n"))
	for _, lines := range Fallen(sc, solution) {
		t.Error(strings.Join(lines, "\n"))
	}
}

func mustLoad(t *testing.T, file string) *script.Scenario {
	t.Helper()
	sc, err := LoadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return sc
}

func mustReplay(ctx context.Context, t *testing.T, sc *script.Scenario) *Report {
	t.Helper()
	report, err := Replay(ctx, sc)
	if err != nil {
		t.Fatal(err)
	}
	return report
}

// reportVariants runs a subtest for each variant. Of those that -run selects, the first to fail says why,
// and so does each with a wrong verdict.
func reportVariants(t *testing.T, report *Report, file string) {
	t.Helper()
	explained := ""
	for _, result := range report.Results {
		t.Run(result.Variant, func(t *testing.T) {
			t.Helper()
			failures := slicex.Filter(report.Failures, func(f Failure) bool { return f.Variant == result.Variant })
			if len(failures) > 0 {
				if explained != "" && !slices.ContainsFunc(failures, report.isVerdict) {
					t.Fatalf("differs too; start with variant %s", explained)
				}
				explained = result.Variant
				t.Fatal(strings.Join(report.explain(failures, file), "\n"))
			}
			for _, n := range report.Notices {
				if n.Variant == result.Variant {
					t.Log("notice:", n)
				}
			}
		})
	}
}
