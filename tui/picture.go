package tui

import (
	"strings"

	"github.com/charmbracelet/colorprofile"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/layout"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/scene"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline"
	"github.com/lockstep-sim/lockstep/tui/internal/app"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/figure"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// Picture draws a run as the player does at a step, in whole lines within width × height cells. It is
// coloured unless opts.NoColor is set, and empty if the run does not fit.
func Picture(rec *catalog.Recording, opts Options, width, height, step int) string {
	run, err := scene.OfRecording(rec, timeline.New(rec.Trace))
	if err != nil || width < figure.MinWidth {
		return ""
	}
	theme := looks.NewTheme(opts.ASCII, app.Colors(opts, colorprofile.ANSI), looks.BackgroundUnknown)
	signs := layout.Of(run)
	for _, density := range []figure.Density{figure.Spaced, figure.Tight} {
		f := figure.New(signs, figure.Options{Theme: theme, Lang: opts.Lang, Width: width, Density: density})
		if f.Height() <= height {
			canvas := theme.Canvas(width, f.Height())
			f.Draw(canvas.Area(), figure.Cursor{Step: run.StepUpTo(step)})
			return strings.Trim(canvas.String(theme.On), "\n") + "\n"
		}
	}
	return ""
}

// Wrap breaks the lines of a plain text that are wider than width cells, as the player does.
func Wrap(text string, width int) string {
	var lines []string
	for line := range strings.SplitSeq(text, "\n") {
		whole := cells.Line{{Text: line}}
		if whole.Width() <= width {
			lines = append(lines, line)
			continue
		}
		for _, part := range cells.Wrap(whole, width) {
			lines = append(lines, part.Text())
		}
	}
	return strings.Join(lines, "\n")
}
