package cli

import (
	"bytes"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"go.uber.org/goleak"

	"github.com/lockstep-sim/lockstep/internal/dev/golden"
)

// Scenarios that the scripts use too.
var (
	//go:embed testdata/mine.scn
	mine string // meets all its expectations
	//go:embed testdata/quiet.scn
	quiet string // mine without overlapping work, so it gets no notice
	//go:embed testdata/forever.scn
	forever string // outlasts the limit on virtual time
)

// childEnv makes the test binary behave as the program itself, for tests that
// need a process of their own.
const childEnv = "LOCKSTEP_CLI_CHILD"

func TestMain(m *testing.M) {
	for _, name := range []string{"LC_ALL", "LC_MESSAGES", "LANG"} {
		os.Unsetenv(name)
	}
	if os.Getenv(childEnv) == "environment" {
		fmt.Print(os.LookupEnv("CI"))
		return
	}
	if os.Getenv(childEnv) != "" {
		os.Exit(Execute(os.Args[1:], os.Stdin, os.Stdout, os.Stderr))
	}
	goleak.VerifyTestMain(m)
}

// output is what a command line gives.
type output struct {
	stdout, stderr string
	status         int
}

func lockstep(args ...string) output {
	var stdout, stderr bytes.Buffer
	status := Execute(args, strings.NewReader(""), &stdout, &stderr)
	return output{stdout.String(), stderr.String(), status}
}

func commandLine(line string) output { return lockstep(strings.Fields(line)...) }

// wantParts checks the exit status and parts of the output, which must have no escape sequence.
func wantParts(t *testing.T, got output, status int, parts ...string) {
	t.Helper()
	text := got.stdout + got.stderr
	if got.status != status || strings.Contains(text, "\x1b") {
		t.Fatalf("want status %d and plain text: %+v", status, got)
	}
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Fatalf("want %q: %+v", part, got)
		}
	}
}

// write makes a file in the current folder.
func write(t *testing.T, name, content string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		t.Fatal(err)
	}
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

func TestHelp(t *testing.T) {
	commands := []string{""}
	for _, c := range new(App).root().Commands() {
		if c.IsAvailableCommand() {
			commands = append(commands, c.Name())
		}
	}
	for _, command := range commands {
		t.Run("lockstep "+command, func(t *testing.T) {
			args := append(strings.Fields(command), "--help")
			got := lockstep(args...)
			if got.status != statusOK || got.stderr != "" {
				t.Errorf("status %d, stderr %q", got.status, got.stderr)
			}
			name := "help.txt"
			if command != "" {
				name = "help-" + command + ".txt"
			}
			golden.Check(t, "testdata/"+name, got.stdout)
			if other := lockstep(append([]string{"help"}, strings.Fields(command)...)...); other != got {
				t.Errorf("lockstep help %s differs from --help:\n%s", command, other.stdout)
			}
		})
	}
}

func TestInit_restoresCI(t *testing.T) {
	for variable, want := range map[string]string{"OTHER=1": "false", "CI=": "true", "CI=yes": "yestrue"} {
		child := exec.Command(os.Args[0])
		child.Env = []string{childEnv + "=environment", variable}
		if got, err := child.Output(); err != nil || !strings.HasPrefix(string(got), want) {
			t.Errorf("with %s, os.LookupEnv gives %q (error: %v), want %q", variable, got, err, want)
		}
	}
}

// failing is an output that fails with err from its second write on.
type failing struct {
	bytes.Buffer
	err error
}

func (f *failing) Write(p []byte) (int, error) {
	if f.Len() > 0 {
		return 0, f.err
	}
	return f.Buffer.Write(p)
}

func TestClosedPipeIsNoError(t *testing.T) {
	for _, args := range []string{"verify redis/01 redis/02", "run redis/02", "--plain redis/02"} {
		var stderr bytes.Buffer
		stdout := &failing{err: &os.PathError{Op: "write", Path: "/dev/stdout", Err: syscall.EPIPE}}
		if status := Execute(strings.Fields(args), strings.NewReader(""), stdout, &stderr); status != statusOK || stderr.Len() > 0 {
			t.Errorf("%s: status %d, stderr %q", args, status, &stderr)
		}
	}
}

func TestFullDiskIsAnError(t *testing.T) {
	var stderr bytes.Buffer
	stdout := &failing{err: errors.New("no space left on device")}
	status := Execute([]string{"verify"}, strings.NewReader(""), stdout, &stderr)
	if status != statusUsage || stderr.String() != "lockstep: standard output: no space left on device\n" {
		t.Errorf("status %d, stderr %q", status, &stderr)
	}
}

func TestFullDiskIsAnErrorOfEveryText(t *testing.T) {
	for _, args := range []string{"", "--help", "run --help", "help", "help verify", "version", "--version", "lessons", "completion bash", "--plain", "run redis/02"} {
		stdout := &failing{err: &os.PathError{Op: "write", Path: "/dev/stdout", Err: syscall.ENOSPC}}
		stdout.WriteString("full")
		var stderr bytes.Buffer
		status := Execute(strings.Fields(args), strings.NewReader(""), stdout, &stderr)
		if status != statusUsage || stderr.String() != "lockstep: standard output: no space left on device\n" {
			t.Errorf("lockstep %s: status %d, stderr %q", args, status, &stderr)
		}
	}
}
