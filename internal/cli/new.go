package cli

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/wholefile"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/script"
)

//go:embed starter/*.scn
var starters embed.FS

const newLong = `Write a small scenario with comments, ready to play and to edit.

An existing file is never overwritten. Without a FILE, the name is mine.scn,
with a number added if that exists. A missing .scn is added to FILE.{{

To replay a bug with your own SQL, start from a built-in incident instead:
"lockstep search incidents" lists them, and docs/incidents.md has the steps.}}`

var newWritten = i18n.New(
	"Wrote %s. Open it, then edit and save it to see the new run:\n\n  %s\n",
	"已创建 %s。用下面的命令打开；之后每次修改并保存，都会重新运行：\n\n  %s\n")

var newIncident = i18n.New(
	"\nTo replay a bug with your own SQL, start from an incident (docs/incidents.md):\n\n  %s\n",
	"\n想用自己的 SQL 重放线上问题，可以从事故案例改起（见 docs/incidents.md）：\n\n  %s\n",
).With("lockstep show incidents/unlock-before-commit > incident.scn")

func (a *App) newCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:     "new [FILE]",
		Short:   "Start a scenario of your own",
		Long:    newLong,
		Example: "  lockstep new\n  lockstep new checkout.scn --lang zh",
		Args:    optionalScenario,
	}
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		path, err := writeStarter(args, a.Lang)
		if err != nil {
			return err
		}
		play := catalog.Command(catalog.Setup{Lesson: path}, "")
		written := fmt.Sprintf(newWritten.In(a.Lang), script.Printable(path), play)
		if hasExtras {
			written += newIncident.In(a.Lang)
		}
		return a.Printf("%s", written)
	}
	return cmd
}

// writeStarter writes the file, or into the folder, that args name, and returns its path.
func writeStarter(args []string, lang i18n.Lang) (string, error) {
	text, err := starters.ReadFile("starter/" + string(lang) + scenarios.Ext)
	if err != nil {
		return "", err
	}
	path := "."
	if len(args) > 0 && args[0] != "" {
		path = args[0]
	}
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		if path, err = wholefile.CreateNumbered(filepath.Join(path, "mine"), scenarios.Ext, text); err != nil {
			return "", script.FileError(path, err)
		}
		return path, nil
	}
	if !scenarios.HasExt(path) {
		path += scenarios.Ext
	}
	switch err := wholefile.Create(path, text); {
	case errors.Is(err, fs.ErrExist):
		return "", fmt.Errorf("%s exists already: choose another name", script.Printable(path))
	case err != nil:
		return "", script.FileError(path, err)
	}
	return path, nil
}
