package incidents

import (
	"errors"
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/schedule"
	"github.com/lockstep-sim/lockstep/sim/script"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func fileOf(in Incident) string {
	return strings.TrimPrefix(in.ID, catalog.IncidentPrefix) + scenarios.Ext
}

func TestReplay(t *testing.T) {
	for _, in := range All() {
		t.Run(in.ID, func(t *testing.T) {
			if in.Server != "" {
				t.Skip("it needs a real database: TestReplay_onServers replays it with LOCKSTEP_REAL=1")
			}
			report := must(scenarios.Replay(t.Context(), must(in.Scenario())))
			if !report.OK() || len(report.Notices) > 0 {
				t.Errorf("failures %v, notices %v", report.Failures, report.Notices)
			}
		})
	}
}

// The incidents that run on the built-in database have to come out alike on a server.
func TestReplay_onServers(t *testing.T) {
	t.Run("postgres", func(t *testing.T) { scenarios.VerifyOn(t, ".", realserver.Postgres(t).DSN()) })
	t.Run("mysql", func(t *testing.T) { scenarios.VerifyOn(t, ".", realserver.MySQL(t).URL()) })
}

func TestServer_onlyWhereTheBuiltInDatabaseRefuses(t *testing.T) {
	for _, in := range All() {
		_, err := runner.Settings{Scenario: must(in.Scenario()), Variant: "bug"}.Run(t.Context())
		if errors.Is(err, runner.ErrRefused) != (in.Server != "") {
			t.Errorf("%s has the server %q, and its run ends with %v", in.ID, in.Server, err)
		}
	}
}

func TestAll_hasEveryFile(t *testing.T) {
	var listed []string
	for _, in := range All() {
		listed = append(listed, fileOf(in))
	}
	slices.Sort(listed)
	if embedded := must(fs.Glob(files, "*"+scenarios.Ext)); !slices.Equal(listed, embedded) {
		t.Errorf("incidents.yaml has %q, want %q", listed, embedded)
	}
}

func TestSource_shortAndFormatted(t *testing.T) {
	const tooManyLines = 40
	for _, in := range All() {
		src, sc := in.Source(i18n.English), must(in.Scenario())
		if n := strings.Count(src, "\n"); n >= tooManyLines {
			t.Errorf("%s has %d lines", in.ID, n)
		}
		if formatted := string(script.Format(sc)); formatted != src {
			t.Errorf("%s should be formatted as:\n%s", in.ID, formatted)
		}
		if len(sc.Variants) != 2 || sc.Variant("bug") == nil || sc.Variant("fix") == nil || len(sc.Tells) < 3 {
			t.Errorf("%s needs the variants bug and fix, and narration for the start and for each", in.ID)
		}
	}
}

func TestSource_chinese(t *testing.T) {
	prose, han := regexp.MustCompile(`(?m)^(title|#|tell) .*`), regexp.MustCompile(`\p{Han}`)
	for _, in := range All() {
		chinese := in.Source(i18n.Chinese)
		if _, err := script.Parse(in.ID, []byte(chinese)); err != nil {
			t.Error(err)
		}
		lines := prose.FindAllString(strings.Replace(chinese, "# puzzle moves: order", "", 1), -1)
		for _, line := range lines {
			if !han.MatchString(line) {
				t.Errorf("%s: incidents.yaml lacks %q", in.ID, line)
			}
		}
		if len(lines) != len(in.Wording)+1 {
			t.Errorf("%s has %d lines of prose, but a title and %d translations", in.ID, len(lines), len(in.Wording))
		}
	}
}

func TestIncidents_puzzles(t *testing.T) {
	sweep.Wide(t)
	var puzzles int
	for _, in := range All() {
		if plain, _ := in.Scenario(); plain.IsPuzzle() {
			t.Errorf("a copy of %s would not open with its run", in.ID)
		}
		if !in.HasPuzzle() {
			continue
		}
		puzzles++
		sc, err := in.WithPuzzle(i18n.Chinese)
		if err != nil {
			t.Fatal(err)
		}
		s, err := schedule.Solver{}.Solve(t.Context(), sc)
		if err != nil {
			t.Fatal(err)
		}
		if s.Variants[0].Variant != "bug" || s.Variants[1].Win != "" || !strings.HasSuffix(s.Goal.Zh, "。") {
			t.Errorf("%s has the goal %q, and its fix falls to %q", in.ID, s.Goal.Zh, s.Variants[1].Win)
		}
	}
	if puzzles != 3 {
		t.Errorf("%d incidents have a puzzle, and the manual says three", puzzles)
	}
}
