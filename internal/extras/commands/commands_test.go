package commands

import (
	"os"
	"strings"
	"testing"

	"go.uber.org/goleak"

	"github.com/lockstep-sim/lockstep/internal/cli"
)

// Tests that need only a command line are in internal/cli, whose test program has the extras.

// The exit statuses of docs/reference/commands.md.
const statusOK, statusDiffers, statusUsage = 0, 1, 2

func TestMain(m *testing.M) {
	for _, name := range []string{"LC_ALL", "LC_MESSAGES", "LANG"} {
		os.Unsetenv(name)
	}
	goleak.VerifyTestMain(m)
}

// wantOutput runs a command line, and checks its exit status and a part of its output, which must be plain text.
func wantOutput(t *testing.T, line string, status int, part string) {
	t.Helper()
	var out strings.Builder
	got := cli.Execute(strings.Fields(line), strings.NewReader(""), &out, &out)
	if text := out.String(); got != status || !strings.Contains(text, part) || strings.Contains(text, "\x1b") {
		t.Fatalf("%s: want status %d and %q in plain text, got %d: %q", line, status, part, got, text)
	}
}

func write(t *testing.T, name, content string) {
	t.Helper()
	if err := os.WriteFile(name, []byte(content), 0o644); err != nil {
		t.Fatal(err)
	}
}

func read(t *testing.T, name string) string {
	t.Helper()
	b, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}
