package commands

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/lockstep-sim/lockstep/internal/extras/matrix"
)

// addMatrix gives the command guide the flag --matrix, and ends the whole guide with a pointer to it.
func (a *app) addMatrix(guide *cobra.Command) {
	wantMatrix := guide.Flags().Bool("matrix", false, "print only the table of which fault breaks which lock")
	run := guide.RunE
	guide.RunE = func(cmd *cobra.Command, args []string) error {
		switch {
		case *wantMatrix && len(args) > 0:
			return fmt.Errorf("--matrix takes no argument: %q", args[0])
		case *wantMatrix:
			return a.Printf("%s", matrix.Plain(a.Lang))
		}
		if err := run(cmd, args); err != nil || len(args) > 0 {
			return err
		}
		return a.Printf("\n## %s\n\n- %s → lockstep guide --matrix\n", matrix.Title.In(a.Lang), matrix.Invitation.In(a.Lang))
	}
}
