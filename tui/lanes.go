package tui

import (
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/runview"
)

// Lanes renders the player's lanes from the beginning of a run up to a step, as text without
// escape sequences, 100 cells wide. The step is clamped to the run; beyond 50,000 it is an error.
func Lanes(rec *Recording, lang Lang, step int) (string, error) {
	return runview.View{
		Theme: looks.NewTheme(false, looks.NoColor, looks.BackgroundUnknown), Lang: lang, Width: 100,
		Run: runview.NewRun(rec, func(string) (string, error) { return "", nil }), Cursor: max(step, 0),
	}.Still()
}
