package cli

import (
	"io/fs"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/scenarios"
)

// TestDatabase_postgres follows the manual's example, and gives its file to every command that writes a puzzle.
func TestDatabase_postgres(t *testing.T) {
	const password = "open-sesame" // which this server ignores
	url := strings.Replace(realserver.Postgres(t, "fsync=off").DSN(), "postgres@", "postgres:"+password+"@", 1)
	page := manualSection(t, "incidents.md", "On your own database")
	dir := t.TempDir()
	t.Chdir(dir)
	t.Setenv("XDG_CACHE_HOME", filepath.Join(dir, "cache"))
	write(t, "tickets.scn", page.find("(?s)```\n(.*?)```"))
	write(t, "workshop.txt", "title T\n8 min tickets.scn move\n5 min incidents/unlock-before-commit\n")
	write(t, "interview.txt", "interview T\n8 min puzzle tickets.scn\n")

	got := commandLine("verify tickets.scn")
	if got.status != statusUsage || !strings.Contains(got.stderr, "add --database postgres://") {
		t.Errorf("without a server: %+v", got)
	}
	for command, want := range map[string][]string{
		page.find(`\n    lockstep (verify \S+)`):  {"shipped falls to", "no order of these moves breaks locked", "ran on PostgreSQL 1"},
		"play tickets.scn --plain --variant mend": {"ran on PostgreSQL 1"},
		"run tickets.scn":                         {"VIOLATION of not-oversold"},
		"export tickets.scn -o page.html":         nil,
		"training workshop.txt -o workshop":       {"runs its SQL on mysql, but the URL is one of postgres, so it ran without that server"},
		"interview interview.txt -o interview":    nil,
	} {
		got := commandLine(command + " --database " + url)
		said := strings.Join(strings.Fields(got.stdout+got.stderr), " ")
		for _, part := range want {
			if !strings.Contains(said, part) {
				t.Errorf("%s does not say %q: %s", command, part, said)
			}
		}
		if got.status != statusOK || strings.Contains(said, password) {
			t.Errorf("%s: %+v", command, got)
		}
	}
	for _, name := range []string{"page.html", "workshop/deck.html", "interview/candidate.html"} {
		if !strings.Contains(read(t, name), "‹uuid›") {
			t.Errorf("%s lacks the rows of the server", name)
		}
	}
	if handout := read(t, "workshop/handout.html"); strings.Count(handout, "--database URL</code>") != 1 {
		t.Error("only the file that has run on the server needs --database in its command on the handout")
	}
	err := filepath.WalkDir(".", func(path string, file fs.DirEntry, err error) error {
		if err == nil && !file.IsDir() && strings.Contains(read(t, path), password) {
			t.Errorf("%s contains the password", path)
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}
	scenarios.VerifyOn(t, "tickets.scn", url)
}

func TestVerify_saysThatAVerdictIsAboutOneRun(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "own.scn", "resource n=0\nvariant bug expect violation no-lost-update\nclient W[2] every 1s: read n; write n=1\n"+
		"puzzle goal no-lost-update\npuzzle moves: order\n")
	wantParts(t, commandLine("verify own.scn"), statusDiffers, "is about one run")
}

func TestRun_emptyLineInAClient(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "own.scn", "store postgres\nclient A:\n    BEGIN;\n\n    COMMIT\n")
	wantParts(t, commandLine("run own.scn"), statusUsage, "5:1: an empty line ends a client")
}

// The player refuses this file for the name of its variant, which does not matter to a test.
func TestVerify_passesWhatATestPasses(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "own.scn", "resource n=0\nvariant move expect no-violation\nclient W[2] every 1s: read n; write n=1\n"+
		"puzzle goal no-lost-update\npuzzle moves: order\n")
	wantParts(t, commandLine("verify own.scn"), statusOK, "falls to", "nobody can play it", "rename the variant")
	wantParts(t, commandLine("export own.scn"), statusUsage, "rename the variant")
	scenarios.Verify(t, "own.scn")
}
