package library_test

import (
	"go/parser"
	"go/token"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/plain"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/locksource"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

func linesOf(t *testing.T, file string) []string {
	t.Helper()
	text, err := locksource.Read(file)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(strings.ReplaceAll(text, "\r", ""), "\n")
}

func TestKinds_matchTheLanguage(t *testing.T) {
	for kind := range script.Kinds {
		file := plain.File(kind)
		if isPlain := strings.Contains(kind+"/", "/plain/"); isPlain != (file != "") {
			t.Errorf("%s has the file %q", kind, file)
		}
		if wrong := plain.Mistake(kind) != nil; wrong != (file != "" && !slices.Contains(plain.Kinds(), kind)) {
			t.Errorf("%s has a mistake: %v", kind, wrong)
		}
		if _, known := script.Kinds[plain.Production(kind)]; known != (file != "") {
			t.Errorf("%s has the file %q and the production kind %q", kind, file, plain.Production(kind))
		}
		if _, err := locksource.Read(file); file != "" && err != nil {
			t.Errorf("%s: %v", kind, err)
		}
	}
}

func TestMistake_del(t *testing.T) {
	m := plain.Mistake("redis/plain/del")
	if m == nil || m.Right != locksource.VariantFolder+"redis3/lock.go" || m.Wrong != locksource.VariantFolder+"redis2/lock.go" {
		t.Fatalf("Mistake = %+v", m)
	}
	part := func(file string, l catalog.Lines) string {
		return strings.Join(linesOf(t, file)[l.First-1:][:l.Count], "\n")
	}
	last := m.Edits[len(m.Edits)-1]
	right, wrong := part(m.Right, last.Right), part(m.Wrong, last.Wrong)
	if !strings.Contains(right, "releaseScript") || !strings.Contains(wrong, `"DEL"`) {
		t.Errorf("%q becomes %q, want the script to become DEL", right, wrong)
	}
}

// A lock must be quick to read, and compile without lockstep.
func TestLocks_stayPlain(t *testing.T) {
	const maxCode, maxLimits = 165, 18 // in lines; the README gives the first, and the second fits 80×24
	for _, kind := range plain.Kinds() {
		file := plain.File(kind)
		lines := linesOf(t, file)
		text := strings.Join(lines, "\n")
		code := slices.DeleteFunc(slices.Clone(lines), func(l string) bool {
			return l == "" || strings.HasPrefix(strings.TrimSpace(l), "//")
		})
		if len(code) > maxCode {
			t.Errorf("%s has %d lines of code, want at most %d", file, len(code), maxCode)
		}
		_, limits, _ := strings.Cut(text, "\n// Limits")
		items := strings.Split(limits, "\n//   - ")[1:]
		if n := strings.Count(limits, "\n"); len(items) == 0 || n > maxLimits {
			t.Errorf("%s lists %d limits in %d lines, want some in at most %d", file, len(items), n, maxLimits)
		}
		for _, item := range items {
			if !regexp.MustCompile(`\([a-z]+/\d\d`).MatchString(item) {
				t.Errorf("%s: this limit names no lesson: %s", file, item)
			}
		}
		tree, err := parser.ParseFile(token.NewFileSet(), file, text, parser.ImportsOnly)
		if err != nil {
			t.Fatal(err)
		}
		for _, spec := range tree.Imports {
			if strings.Contains(spec.Path.Value, "lockstep") {
				t.Errorf("%s imports %s", file, spec.Path.Value)
			}
		}
	}
}

func TestFiles_fitTheScreen(t *testing.T) {
	const width = 76
	for _, file := range locksource.Files() {
		if !strings.HasPrefix(file, locksource.PlainFolder) || path.Ext(file) != ".go" {
			continue
		}
		for i, line := range linesOf(t, file) {
			if len(strings.ReplaceAll(line, "\t", "    ")) > width {
				t.Errorf("%s:%d is wider than %d columns", file, i+1, width)
			}
		}
	}
}

// calls gives the text that sends a command, where that is not the command's own name.
var calls = map[string]string{
	"CREATE": ".Create(|.CreateNoChecks(", "DELETE": ".Delete(|releaseSQL", "GET": ".Get(|.GetW(", "DEL": ".Del(",
	"LIST": ".Children(", "SYNC": ".Sync(", "EXISTS": ".Exists(",
	"GRANT": ".Grant(", "KEEPALIVE": ".KeepAliveOnce(", "REVOKE": ".Revoke(", "PUT": ".Put(", "RANGE": ".Get(", "WATCH": ".Watch(", "TXN": ".Commit(",
	"ACQUIRE": ".Acquire(", "RELEASE": ".Release(", "RENEW": ".Renew(", "DESTROY": ".Destroy(",
	"acquire.lua": "acquireScript", "renew.lua": "renewScript", "release.lua": "releaseScript",
	"INSERT": "acquireSQL|insertSQL", "UPDATE": "renewSQL|releaseSQL", "SELECT": "query", "BEGIN": ".BeginTx(", "ROLLBACK": ".Rollback(",
}

// aboutData matches the code that a lesson's clients run on their data.
var aboutData = regexp.MustCompile(`^impl/(fencing/|apps/|rowlock/(config|intx|tx)\.go)`)

// Every request about a plain lock comes from a line that names it, and every variant has a lesson.
func TestLessons_stepsNameTheirLines(t *testing.T) {
	sweep.Wide(t)
	used := map[string]bool{}
	for _, id := range scenarios.List() {
		sc, err := scenarios.Load(id)
		if err != nil {
			t.Fatal(err)
		}
		for _, v := range sc.Variants {
			params := sc.ParamsOf(&v)
			if plain.File(params["kind"]) == "" || params["waiters"] == "999" {
				continue
			}
			r, err := runner.Settings{Scenario: sc, Variant: v.Name.Text}.Run(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			checkRequests(t, id+" "+v.Name.Text, r.Trace, used)
		}
	}
	retired, err := os.ReadFile("../../../retired.yaml") // saved changes still run its rounds
	if err != nil {
		t.Fatal(err)
	}
	for _, kind := range regexp.MustCompile(`kind=(\S+)`).FindAllSubmatch(retired, -1) {
		used[plain.File(string(kind[1]))] = true
	}
	duels := duelTexts(t) // a duel does not load unless its runs execute the files that it names
	for _, file := range locksource.Files() {
		if strings.HasPrefix(file, locksource.PlainFolder) && path.Ext(file) == ".go" && !used[file] && !strings.Contains(duels, file) {
			t.Errorf("no lesson runs %s", file)
		}
	}
}

func duelTexts(t *testing.T) (all string) {
	files, _ := filepath.Glob("../../../*/*/screens.yaml")
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		all += string(text)
	}
	return all
}

func checkRequests(t *testing.T, run string, tr *trace.Trace, used map[string]bool) {
	sender := map[int]string{} // the file, by message
	for step := 1; step <= tr.Len(); step++ {
		e := tr.Event(step)
		file := e.Source.File
		if file == "" || e.Kind != trace.KindSend && e.Kind != trace.KindExec || aboutData.MatchString(file) {
			continue
		}
		if e.Kind == trace.KindSend {
			sender[e.Msg] = file
		}
		if !strings.HasPrefix(file, locksource.PlainFolder) || file != sender[e.Msg] {
			t.Errorf("%s: %q comes from %v", run, e.Text, e.Source)
			continue
		}
		used[file] = true
		command, _, _ := strings.Cut(e.Text, " ")
		names := append(strings.Split(calls[command], "|"), command)
		if e.Kind == trace.KindExec && strings.HasSuffix(command, ".lua") {
			names = []string{"redis.call("}
		}
		line := linesOf(t, file)[e.Source.Line-1]
		if !slices.ContainsFunc(names, func(n string) bool { return n != "" && strings.Contains(line, n) }) {
			t.Errorf("%s: %q is shown with the line %q", run, e.Text, line)
		}
	}
	if len(sender) == 0 {
		t.Errorf("%s: no request comes from a plain lock", run)
	}
}
