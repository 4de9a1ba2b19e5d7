package cli

import (
	"github.com/spf13/cobra"

	"github.com/lockstep-sim/lockstep/tui"
)

// progressFile returns where the player keeps its progress. Tests replace it.
var progressFile = tui.ProgressFile

// ScreenFlags are the flags of the commands that open the player.
type ScreenFlags struct {
	ascii, fresh bool
}

func addScreenFlags(cmd *cobra.Command) *ScreenFlags {
	f := &ScreenFlags{}
	cmd.Flags().BoolVar(&f.ascii, "ascii", false, "use only ASCII in drawings and English text")
	cmd.Flags().BoolVar(&f.fresh, "fresh", false, "do not load or save progress, settings or your variants")
	return f
}

// ScreenOptions applies the flags to the output and returns them for the player.
func (a *App) ScreenOptions(f *ScreenFlags) tui.Options {
	a.Out.ascii = f.ascii
	opts := tui.Options{Lang: a.Lang, ASCII: f.ascii}
	if f.fresh || !a.Terminal() {
		return opts
	}
	file, err := progressFile()
	if err != nil {
		a.Notice(err)
	}
	opts.ProgressFile, opts.LangIsDefault = file, file != "" && !a.LangGiven
	return opts
}
