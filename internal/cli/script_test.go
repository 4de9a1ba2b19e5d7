package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/lockstep-sim/lockstep/internal/dev/golden"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
)

// TestScript runs the scripts in testdata/script. It adds these commands to those of testscript:
//
//	lockstep ARG...            run the program, which must exit with 0
//	status N lockstep ARG...   the same, with exit status N
//	refused ARG... = MESSAGE   the same, with status 2 and only "lockstep: MESSAGE" on stderr
//	refused ARG... ~ TEXT      the same, with a message that contains TEXT
//	[!] contains FILE TEXT...  look for literal texts in a file, stdout or stderr
//	replace FILE OLD NEW       replace the first OLD in a file
//	ls DIR                     print the names in a folder, on one line
//
// $ROOT is the repository, $TESTDATA is testdata, and [sweep] holds if sweeps are wanted.
// With -update, a failing cmp rewrites the expected file in its script.
//
// The program runs in the test's process, so that it loads the lessons only once.
// Of a script's environment, it sees only LANG.
func TestScript(t *testing.T) {
	testdata, err := filepath.Abs("testdata")
	if err != nil {
		t.Fatal(err)
	}
	testscript.RunT(serialT{t}, testscript.Params{
		Dir:           filepath.Join(testdata, "script"),
		WorkdirRoot:   t.TempDir(),
		UpdateScripts: golden.Updating(),
		Setup: func(env *testscript.Env) error {
			env.Setenv("TESTDATA", testdata)
			env.Setenv("ROOT", filepath.Join(testdata, "../../.."))
			env.Values[serialT{}] = env.T()
			return os.Remove(filepath.Join(env.WorkDir, ".tmp")) // unused, and ls would list it
		},
		Condition: func(name string) (bool, error) {
			switch name {
			case "sweep":
				return sweep.Wanted(), nil
			case "wide":
				return sweep.WideWanted(), nil
			}
			return false, fmt.Errorf("unknown condition %q", name)
		},
		Cmds: map[string]func(*testscript.TestScript, bool, []string){
			"lockstep": cmdLockstep, "status": cmdStatus, "refused": cmdRefused,
			"contains": cmdContains, "replace": cmdReplace, "ls": cmdLs,
		},
	})
}

// serialT runs one script at a time, because a process has only one working directory.
type serialT struct{ *testing.T }

func (serialT) Parallel()     {}
func (serialT) Verbose() bool { return testing.Verbose() }

func (s serialT) Run(name string, f func(testscript.T)) {
	s.T.Run(name, func(t *testing.T) { f(serialT{t}) })
}

// runInScript runs the program in the script's folder. It fails on another status, or on an escape sequence.
func runInScript(ts *testscript.TestScript, status int, args []string) output {
	t := ts.Value(serialT{}).(serialT)
	t.Chdir(ts.MkAbs("."))
	t.Setenv("LANG", ts.Getenv("LANG"))
	got := lockstep(args...)
	fmt.Fprint(ts.Stdout(), got.stdout)
	fmt.Fprint(ts.Stderr(), got.stderr)
	if got.status != status {
		ts.Fatalf("exit status %d, want %d", got.status, status)
	}
	if strings.Contains(got.stdout+got.stderr, "\x1b") {
		ts.Fatalf("the output contains an escape sequence")
	}
	return got
}

func cmdLockstep(ts *testscript.TestScript, neg bool, args []string) {
	if neg {
		ts.Fatalf("name the exit status: status N lockstep ARG...")
	}
	runInScript(ts, statusOK, args)
}

func cmdStatus(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 2 || args[1] != "lockstep" {
		ts.Fatalf("usage: status N lockstep ARG...")
	}
	status, err := strconv.Atoi(args[0])
	ts.Check(err)
	runInScript(ts, status, args[2:])
}

func cmdRefused(ts *testscript.TestScript, neg bool, args []string) {
	n := len(args) - 2
	if neg || n < 0 || !slices.Contains([]string{"=", "~"}, args[n]) {
		ts.Fatalf("usage: refused ARG... (= MESSAGE | ~ TEXT)")
	}
	exact, want := args[n] == "=", args[n+1]
	got := runInScript(ts, statusUsage, args[:n])
	if got.stdout != "" {
		ts.Fatalf("stdout is not empty")
	}
	if !strings.Contains(got.stderr, want) || exact && got.stderr != "lockstep: "+want+"\n" {
		ts.Fatalf("the message does not match %q", want)
	}
}

func cmdContains(ts *testscript.TestScript, neg bool, args []string) {
	if len(args) < 2 {
		ts.Fatalf("usage: contains FILE TEXT...")
	}
	content := ts.ReadFile(args[0])
	for _, text := range args[1:] {
		if strings.Contains(content, text) == neg {
			ts.Fatalf("%s contains %q %d times", args[0], text, strings.Count(content, text))
		}
	}
}

func cmdReplace(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 3 {
		ts.Fatalf("usage: replace FILE OLD NEW")
	}
	before, after, found := strings.Cut(ts.ReadFile(args[0]), args[1])
	if !found {
		ts.Fatalf("%s lacks %q", args[0], args[1])
	}
	ts.Check(os.WriteFile(ts.MkAbs(args[0]), []byte(before+args[2]+after), 0o644))
}

func cmdLs(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 1 {
		ts.Fatalf("usage: ls DIR")
	}
	entries, err := os.ReadDir(ts.MkAbs(args[0]))
	ts.Check(err)
	var names []string
	for _, entry := range entries {
		names = append(names, entry.Name())
	}
	fmt.Fprintln(ts.Stdout(), strings.Join(names, " "))
}
