//go:build unix

package cli

import (
	"bufio"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/sim/script"
)

var (
	codeBlock  = regexp.MustCompile("(?m)^```\\w*\n(?s:(.*?))^```$|^\n((?:    .*\n)+)")
	clientLine = regexp.MustCompile(`(?m)^client \w`)
	// notToRun matches an excerpt from a lesson, a file with typos, and the file that TestDatabase_postgres runs.
	notToRun = regexp.MustCompile(`^# scenarios/|aquire|^title The last seat was sold twice`)
	indent   = regexp.MustCompile(`(?m)^    `)
)

// manualExamples returns the text of each scenario in the manual and the READMEs, by its page and line.
func manualExamples(t *testing.T) map[string]string {
	const root = "../../"
	examples := map[string]string{}
	for _, pattern := range []string{"README*.md", "docs/*.md", "docs/*/*.md"} {
		pages, _ := filepath.Glob(root + pattern)
		for _, page := range pages {
			text := read(t, page)
			for _, at := range codeBlock.FindAllStringIndex(text, -1) {
				found := codeBlock.FindStringSubmatch(text[at[0]:at[1]])
				code := found[1] + indent.ReplaceAllString(found[2], "")
				if clientLine.MatchString(code) && !notToRun.MatchString(code) {
					line := 1 + strings.Count(text[:at[0]], "\n")
					examples[fmt.Sprintf("%s:%d", strings.TrimPrefix(page, root), line)] = code
				}
			}
		}
	}
	return examples
}

// TestCommands_manualExamples gives every scenario of the manual to every command that takes one.
func TestCommands_manualExamples(t *testing.T) {
	sweep.Wide(t)
	const file = "example.scn"
	t.Setenv("XDG_CACHE_HOME", t.TempDir()) // so that a puzzle is searched once
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	puzzles := 0
	for name, text := range manualExamples(t) {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			write(t, file, text)
			sc, err := script.Parse(file, []byte(text))
			if err != nil {
				t.Fatal(err)
			}
			for _, command := range []string{
				"--plain", "play --plain", "show", "run", "run --format json",
				"export", "export --format svg", "export --format mermaid", "export --format text",
			} {
				wantParts(t, commandLine(command+" "+file), statusOK)
			}
			if sc.CheckExpectations() == nil {
				wantParts(t, lockstep("verify", file), statusOK)
			}
			wantServed(t, file)
			for _, v := range sc.Variants {
				wantSearched(t, file, v.Name.Text)
			}

			wantPlanned(t, "training", file)
			if sc.IsPuzzle() {
				puzzles++
				wantPlanned(t, "training", file+" move")
				wantPlanned(t, "training", "puzzle "+file)
				wantPlanned(t, "interview", "puzzle "+file)
			}
		})
	}
	if puzzles == 0 {
		t.Error("found no puzzle among the examples")
	}
}

// wantSearched checks that "break" searches a variant, and that any story which it saves is a run that verifies.
func wantSearched(t *testing.T, file, variant string) {
	t.Helper()
	story := "story-" + variant + ".scn"
	got := lockstep("break", file, "--variant", variant, "--runs", "10", "--save", story)
	if !strings.Contains(got.stdout, "Checked:") {
		t.Errorf("break on %s has status %d, and no report: %s", variant, got.status, got.stderr)
	}
	if saved, err := os.ReadFile(story); err == nil {
		wantParts(t, lockstep("verify", story), statusOK)
		if strings.Contains(string(saved), "\npuzzle ") {
			t.Errorf("the story of %s would open as a puzzle:\n%s", variant, saved)
		}
	}
}

// wantPlanned checks that a command writes the pages for a plan with one part.
func wantPlanned(t *testing.T, command, part string) {
	t.Helper()
	write(t, "plan.txt", "10 min "+part+"\n")
	wantParts(t, lockstep(command, "plan.txt", "-o", t.TempDir()), statusOK)
}

// wantServed checks that "web" serves a page for the file.
func wantServed(t *testing.T, file string) {
	t.Helper()
	cmd := child(t, "web", "--no-open", file)
	cmd.Stderr = t.Output()
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	defer cmd.Wait()
	defer cmd.Process.Signal(syscall.SIGTERM)
	address, _ := bufio.NewReader(out).ReadString('\n')
	answer, err := http.Get(strings.TrimSpace(address))
	if err != nil {
		t.Fatal(err)
	}
	answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		t.Errorf("web answers %s", answer.Status)
	}
}
