package commands

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/cli"
	"github.com/lockstep-sim/lockstep/internal/extras/vet"
	"github.com/lockstep-sim/lockstep/sim/script"
)

const vetLong = `Check that a lock written in Go can run in virtual time:

  1. Time comes from the injected clock.Clock.
  2. Code waits only in a backend call or on that clock.
  3. No mutex is held across a backend call.

Folders are checked with everything below them, except test code. The check
reads syntax only and does not follow imports. To exempt a line from rule 2,
end it with "//lockstep:bare-wait" and the reason.

Exit status: 0 if the rules hold, 1 if not, 2 if the code cannot be read.`

func (a *app) vetCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:     "vet DIR|FILE...",
		Short:   "Check that your own lock can run in virtual time",
		Long:    vetLong,
		Args:    cli.RefuseAddresses,
		Example: "  lockstep vet ./mylock\n  lockstep vet mutex.go --format json",
	}
	format := cli.AddFormat(cmd)
	cmd.RunE = func(_ *cobra.Command, args []string) error { return a.vet(args, *format) }
	return cli.Interruptible(cmd)
}

func (a *app) vet(paths []string, format cli.FormatFlag) error {
	if len(paths) == 0 {
		return errors.New("vet needs a folder or a Go file, such as ./mylock")
	}
	paths = slicex.Map(paths, func(p string) string { return strings.TrimSuffix(p, "/...") }) // as for the go command
	r, err := vet.Check(paths...)
	if e, ok := errors.AsType[*fs.PathError](err); ok {
		return script.FileError(e.Path, e)
	}
	if err == nil {
		err = a.writeVet(r, format)
	}
	if err == nil && len(r.Breaches) > 0 {
		err = fmt.Errorf("%w: breaches of the rules: %d", cli.ErrDiffers, len(r.Breaches))
	}
	return err
}

func (a *app) writeVet(r vet.Report, format cli.FormatFlag) error {
	if format == cli.FormatJSON {
		return json.NewEncoder(a.Out).Encode(struct {
			Version int  `json:"version"`
			OK      bool `json:"ok"`
			vet.Report
		}{1, len(r.Breaches) == 0, r})
	}
	if len(r.Breaches) == 0 {
		return a.Printf("ok: the three rules hold (files checked: %d)\n", r.Files)
	}
	for _, b := range r.Breaches {
		if err := a.Printf("%s\n", cli.OneLine(b.String())); err != nil {
			return err
		}
	}
	return nil
}
