package cli

import (
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/course/library"
	"github.com/lockstep-sim/lockstep/tui"
)

func TestPlay_recording(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "run.json", `{"version":1,"header":{"variant":"v","actors":[{"name":"A","role":"client"}]},
		"events":[{"step":1,"actor":"A","kind":"call","text":"work\u001b[2J"}]}`)
	write(t, "report.json", lockstep("run", "redis/02", "--format", "json").stdout)
	wantOutput(t, "play run.json --plain", statusOK, `work\x1b[2J`)
	wantOutput(t, "run.json", statusUsage, "the player needs a terminal")
	wantOutput(t, "play run.json --variant w", statusUsage, `has no variant "w", it has: v`)
	wantOutput(t, "play report.json", statusUsage, "report.json: not a recorded run")
}

func TestPlay_recordingOffersNoChanges(t *testing.T) {
	inSession(t, func(d sessionLibrary) {
		for id, want := range map[string]bool{library.RecordedID: false, "redis/02-del-mis-delete": true} {
			seen, err := tui.Frame(t.Context(), d, tui.Options{Lesson: id, NoColor: true}, 120, 40, 1)
			if err != nil || strings.Contains(seen, "what if") != want || strings.Contains(seen, "break it") != want {
				t.Errorf("%s: want w and b: %t (%v)\n%s", id, want, err, seen)
			}
		}
	}, "play", "../dev/compat/testdata/ab955ea/runs/fencing-01.json")
}
