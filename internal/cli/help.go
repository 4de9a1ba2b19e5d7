package cli

import (
	"bytes"
	"fmt"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/lockstep-sim/lockstep/base/i18n"
)

// setHelp makes the help follow the language, and keeps the error from writing it, which cobra would only print.
func (a *App) setHelp(root *cobra.Command) {
	write := root.HelpFunc()
	root.SetHelpFunc(func(cmd *cobra.Command, args []string) {
		plainSwitches(cmd)
		if a.Lang == i18n.Chinese {
			a.helpErr = translateHelp(cmd)
			if a.helpErr != nil {
				return
			}
		}
		var text bytes.Buffer
		cmd.SetOut(&text)
		write(cmd, args)
		a.helpErr = a.Printf("%s", text.String())
	})
}

func helpCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "help [COMMAND]",
		Short: "Show help for a command",
		RunE: func(cmd *cobra.Command, args []string) error {
			found, rest, err := cmd.Root().Find(args)
			switch {
			case err != nil || found == cmd.Root() && len(rest) > 0:
				return UnknownCommand(cmd.Root(), args[0])
			case len(rest) > 0:
				return fmt.Errorf("help takes one command: %q is too much", rest[0])
			}
			found.InitDefaultHelpFlag()
			found.InitDefaultVersionFlag()
			return found.Help()
		},
		ValidArgsFunction: func(cmd *cobra.Command, args []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
			var names []cobra.Completion
			for _, c := range cmd.Root().Commands() {
				if len(args) == 0 && c.IsAvailableCommand() {
					names = append(names, cobra.CompletionWithDesc(c.Name(), c.Short))
				}
			}
			return names, cobra.ShellCompDirectiveNoFileComp
		},
	}
}

// plainSwitches keeps pflag from writing "[=true|false]" after every switch, which makes the help wider than 80 columns.
func plainSwitches(cmd *cobra.Command) {
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if f.Value.Type() == "bool" {
			f.Value = struct{ pflag.Value }{f.Value} // hides the method IsBoolFlag
		}
	})
}

// fitHelp applies [forThisProgram] to a command's help.
func fitHelp(cmd *cobra.Command) {
	for _, text := range []*string{&cmd.Use, &cmd.Short, &cmd.Long, &cmd.Example} {
		*text = forThisProgram(*text)
	}
}
