package cli

import (
	"regexp"
	"strings"
	"testing"
)

// TestTutorial runs the scenarios of docs/scenario-language.md, and looks for the output that the page shows.
func TestTutorial(t *testing.T) {
	page := read(t, "../../docs/scenario-language.md")
	var blocks []string
	for _, found := range regexp.MustCompile("```\\w*\n([^`]+)```").FindAllStringSubmatch(page, -1) {
		blocks = append(blocks, found[1])
	}
	if len(blocks) != 15 {
		t.Fatalf("the page has %d fenced blocks: update the cases below", len(blocks))
	}
	checkFirst := strings.NewReplacer("    acquire;\n", "", "stop;\n", "stop;\n    acquire;\n").Replace(blocks[9])
	t.Chdir(t.TempDir())
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	for _, tt := range []struct {
		name, command, file, want string
		status                    int
	}{
		{"turns", "run --brief", blocks[0], blocks[1], 0},
		{"pause", "run --brief", blocks[2], blocks[3], 0},
		{"variants", "run", blocks[2] + blocks[4], blocks[5], 0},
		{"verdicts", "verify", blocks[6], "1 scenario, 2 variants: ok", 0},
		{"failure", "verify", strings.Replace(blocks[6], "end = 1", "end = 2", 1), blocks[7], 1},
		{"decision", "run", blocks[9], blocks[10], 0},
		{"early check", "verify", checkFirst, "got violation no-lost-update\n", 1},
		{"narration", "play --plain", blocks[11], "A holds the lock.", 0},
		{"puzzle", "verify", strings.Replace(blocks[12], "moves: freeze", "moves: slow", 1), "no order of these moves breaks guarded at READ COMMITTED\n", 0},
		{"mistakes", "run", blocks[13], blocks[14], 2},
	} {
		t.Run(tt.name, func(t *testing.T) {
			write(t, "order.scn", tt.file)
			got := lockstep(strings.Fields(tt.command + " order.scn --lang en")...)
			text := got.stdout + got.stderr
			if got.status != tt.status {
				t.Errorf("status %d, want %d:\n%s", got.status, tt.status, text)
			}
			for line := range strings.Lines(tt.want) {
				if line != "…\n" && !strings.Contains(text, line) {
					t.Errorf("no %q in:\n%s", line, text)
				}
			}
		})
	}
}
