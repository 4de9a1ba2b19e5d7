package app_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/golden"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

// TestDuel_golden plays two duels, and records each kind of screen and each way out of it.
func TestDuel_golden(t *testing.T) {
	type step struct{ name, keys string }
	var frames strings.Builder
	record := func(id string, screens []step) {
		a := inLesson(t, id)
		for _, s := range screens {
			screentest.Press(a, strings.Fields(s.keys)...)
			fmt.Fprintf(&frames, "== %s\n%s\n", s.name, screentest.Seen(a))
		}
	}
	record("redis/15-long-pause", []step{
		{"the dial", "n n"},
		{"a guess", "right"},
		{"how close it was", "enter"},
		{"a winning attack", "tab"},
		{"a stop of the attack", "enter"},
		{"beside the harmless run", "c"},
	})
	record(dialLesson, []step{
		{"a dial with patches", "n n"},
		{"the narrated variants", "v"},
		{"the patches", "q n"},
		{"a wrong patch", "2"},
		{"the wrong patch breaks", "enter"},
		{"the right patch", "enter 1"},
		{"a stop of the fix", "n"},
		{"the ending", "n"},
		{"the ending in Chinese", "L"},
	})
	golden.Check(t, "testdata/duel.golden", frames.String())
}
