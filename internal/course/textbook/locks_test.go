package textbook

import (
	"fmt"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/impl"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

func TestKinds_matchTheLanguage(t *testing.T) {
	var files []string
	for kind := range script.Kinds {
		if !strings.Contains(kind, "textbook") {
			if File(kind)+Production(kind) != "" {
				t.Errorf("%s has the file %q and the production kind %q", kind, File(kind), Production(kind))
			}
			continue
		}
		if _, ok := script.Kinds[Production(kind)]; !ok {
			t.Errorf("%s has the unknown production kind %q", kind, Production(kind))
		}
		if wrong := Mistake(kind) != nil; wrong == slices.Contains(Kinds(), kind) {
			t.Errorf("%s must be either a right lock or have a mistake", kind)
		}
		files = append(files, File(kind))
	}
	for _, file := range impl.Files() {
		if strings.HasPrefix(file, folder) && strings.HasSuffix(file, ".go") && path.Base(file) != "doc.go" && !slices.Contains(files, file) {
			t.Errorf("no kind runs %s", file)
		}
	}
}

// Each lock is one short file without helpers, and the README gives its length.
func TestLocks_stayShort(t *testing.T) {
	readme, err := os.ReadFile("../../../README.md")
	if err != nil {
		t.Fatal(err)
	}
	const limit = 200
	adapters := map[string]string{"zookeeper": "zklock/zkconn", "etcd": "etcdlock"}
	for _, kind := range Kinds() {
		file := File(kind)
		lines := len(linesOf(t, file)) - 1
		if lines > limit {
			t.Errorf("%s has %d lines, want at most %d", file, lines, limit)
		}
		if row := fmt.Sprintf("](%s) | %d |", file, lines); !strings.Contains(string(readme), row) {
			t.Errorf("the table in README.md lacks %q", row)
		}
		f, err := parser.ParseFile(token.NewFileSet(), filepath.Join("../../..", file), nil, parser.ImportsOnly)
		if err != nil {
			t.Fatal(err)
		}
		for _, spec := range f.Imports {
			_, name, ours := strings.Cut(strings.Trim(spec.Path.Value, `"`), "/lockstep/impl/")
			if ours && !slices.Contains([]string{"lock", "clock", adapters[Production(kind)]}, name) {
				t.Errorf("%s imports impl/%s", file, name)
			}
		}
	}
}

// calls gives the text that sends a command, where that is not the command's own name.
var calls = map[string]string{
	"CREATE": ".Create(|.CreateNoChecks(", "DELETE": "Delete", "GET": "Get(|.Watch(", "LIST": ".Children(", "SYNC": ".Sync(",
	"GRANT": ".Grant(", "KEEPALIVE": ".KeepAlive(", "REVOKE": ".Revoke(", "PUT": ".Put(", "NEWEST": ".Newest(", "WATCH": ".Watch(",
	"TXN": ".Txn(", "RELEASE": ".KV().Txn(", "RENEW": ".Renew(", "DESTROY": ".Destroy(",
}

// aboutData matches the code that a lesson's clients run on their data.
var aboutData = regexp.MustCompile(`^impl/(fencing/|likes/|cache/|seats/|rowlock/(config|intx|tx)\.go)`)

// In a lesson on a textbook lock, every request about a lock comes from that lock's file, and
// from a line that names it.
func TestTextbook_linesStandAlone(t *testing.T) {
	sweep.Only(t)
	used := map[string]bool{}
	for _, id := range scenarios.List() {
		sc, err := scenarios.Load(id)
		if err != nil {
			t.Fatal(err)
		}
		for _, v := range sc.Variants {
			params := sc.ParamsOf(&v)
			file := File(params["kind"])
			if file == "" || params["waiters"] == "999" {
				continue
			}
			r, err := runner.Settings{Scenario: sc, Variant: v.Name.Text}.Run(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			used[file] = true
			checkRequests(t, id+" "+v.Name.Text, r.Trace, file)
		}
	}
	for _, file := range copies(t) {
		if !used[file] {
			t.Errorf("no lesson runs %s; they run %q", file, slices.Sorted(maps.Keys(used)))
		}
	}
}

func checkRequests(t *testing.T, run string, tr *trace.Trace, file string) {
	lines, requests := linesOf(t, file), 0
	for step := 1; step <= tr.Len(); step++ {
		e := tr.Event(step)
		if e.Source.File == "" || e.Kind != trace.KindSend && e.Kind != trace.KindExec {
			continue
		}
		if e.Source.File != file {
			if !aboutData.MatchString(e.Source.File) {
				t.Errorf("%s: %q comes from %v", run, e.Text, e.Source)
			}
			continue
		}
		requests++
		command, _, _ := strings.Cut(e.Text, " ")
		names := append(strings.Split(calls[command], "|"), command)
		if e.Kind == trace.KindExec && strings.HasSuffix(command, ".lua") {
			names = []string{"redis.call("}
		}
		if line := lines[e.Source.Line-1]; !slices.ContainsFunc(names, func(n string) bool { return n != "" && strings.Contains(line, n) }) {
			t.Errorf("%s: %q is shown with the line %q", run, e.Text, line)
		}
	}
	if requests == 0 {
		t.Errorf("%s: no request comes from %s", run, file)
	}
}

// The scenarios in testdata hold the points that a short lock most easily gets wrong.
func TestLocks_pitfalls(t *testing.T) { scenarios.Verify(t, "testdata") }
