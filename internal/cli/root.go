package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/course/library"
	"github.com/lockstep-sim/lockstep/scenarios"
)

const rootLong = `Lockstep teaches distributed locks by running them.

Without a command, it opens the lessons in the terminal. Give a lesson's ID, or
its beginning, to open that lesson. Every timeline comes from running the real
locks of impl/ in virtual time.

Exit status: 0 if all is as expected, 1 if an expectation fails or an invariant
breaks unexpectedly, 2 for wrong usage or an unreadable or invalid file.`

const rootExample = `  lockstep                      open the lessons
  lockstep redis/02             step through one
  lockstep web                  open them in the browser
  lockstep --plain              list them as text
  lockstep --plain redis/02     read one as text
  lockstep search redlock       find a subject
  lockstep new                  start a scenario of your own
  lockstep run redis/02 --set work=100ms`

// withoutTerminal says how to go on.
var withoutTerminal = map[i18n.Lang]string{
	i18n.English: `The lessons need a terminal. Without one:

  lockstep lessons             lists the lessons
  lockstep --plain redis/02    tells a lesson as text
  lockstep run redis/02        prints what happens, step by step
  lockstep --help              shows everything else
`,
	i18n.Chinese: `交互课程需要终端。没有终端时可以用：

  lockstep lessons             列出课程
  lockstep --plain redis/02    以纯文本讲解一课
  lockstep run redis/02        逐步打印执行过程
  lockstep --help              查看其他用法
`,
}

func (a *app) root() *cobra.Command {
	cobra.MousetrapHelpText = "" // on Windows, a double click opens the lessons
	var plain bool
	cmd := &cobra.Command{
		Use:           "lockstep [ID|FILE]",
		Short:         "Distributed locks, taught by running them",
		Long:          rootLong,
		Example:       rootExample,
		Version:       version(),
		SilenceUsage:  true,
		SilenceErrors: true,
	}
	cmd.Flags().BoolVar(&plain, "plain", false, "print a lesson, or the list of lessons, as plain text")
	screen := a.addScreenFlags(cmd)
	cmd.Args = func(cmd *cobra.Command, args []string) error { return rootArgs(cmd, args, plain) }
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		opts, lang := a.screenOptions(screen), screen.lang
		switch {
		case plain && len(args) == 1:
			return a.tell(cmd.Context(), args[0], &momentFlags{}, lang.lang)
		case plain:
			return a.listLessons(lang.lang)
		case len(args) == 1:
			return a.play(cmd.Context(), args[0], &momentFlags{}, opts)
		case !a.terminal():
			return a.printf("%s", withoutTerminal[lang.lang])
		}
		return a.show(cmd.Context(), library.New(nil), opts)
	}
	cmd.ValidArgsFunction = func(cmd *cobra.Command, args []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
		if !plain && word == "" {
			return nil, cobra.ShellCompDirectiveNoFileComp // the commands, which are added to this, are enough
		}
		return completeScenario(cmd, args, word)
	}
	cmd.SetFlagErrorFunc(flagError)
	cmd.SetVersionTemplate("{{.Version}}\n")
	cmd.SetHelpCommand(helpCommand())
	a.setHelp(cmd)
	cmd.CompletionOptions.DisableDefaultCmd = true // it takes any word for a shell
	cmd.AddCommand(a.lessonsCommand(), a.glossaryCommand(), a.guideCommand(), a.playCommand(), a.runCommand(), a.verifyCommand(), a.vetCommand(), a.demoCommand(),
		a.breakCommand(), a.locksCommand(), a.completionCommand(), a.versionCommand())
	cmd.AddCommand(a.newCommand(), a.showCommand(), a.searchCommand(), a.practiceCommand(), a.exportCommand(), a.webCommand())
	return cmd
}

// rootArgs takes the name of a scenario: anything else is a command that does not
// exist.
func rootArgs(cmd *cobra.Command, args []string, plain bool) error {
	switch {
	case len(args) == 0:
		return nil
	case plain || namesScenario(args[0]):
		return oneScenario(cmd, args)
	}
	return unknownCommand(cmd, args[0])
}

// namesScenario reports whether a word is meant to name a scenario, if perhaps one
// that does not exist. No command has a slash or the beginning of an ID as its name.
func namesScenario(word string) bool {
	return scenarios.IsFile(word) || strings.Contains(word, "/") ||
		slices.ContainsFunc(scenarios.List(), func(id string) bool { return strings.HasPrefix(id, word) })
}
