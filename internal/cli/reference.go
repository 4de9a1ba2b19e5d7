package cli

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"cmp"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/base/suggest"
	"github.com/lockstep-sim/lockstep/internal/course/lookup"
	"github.com/lockstep-sim/lockstep/internal/course/matrix"
	"github.com/lockstep-sim/lockstep/lessons"
)

func (a *app) glossaryCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:     "glossary [TERM]",
		Short:   "Explain the terms used in the lessons",
		Long:    "Print the glossary, or only the entry for TERM.",
		Example: "  lockstep glossary\n  lockstep glossary fencing-token\n  lockstep glossary --lang zh",
		Args:    func(cmd *cobra.Command, args []string) error { return atMostOne(cmd, args, "term") },
	}
	lang := a.addLang(cmd, langUsage)
	cmd.ValidArgsFunction = func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
		return termIDs(i18n.English), cobra.ShellCompDirectiveNoFileComp
	}
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		if len(args) == 1 {
			return a.explain(args[0], lang.lang)
		}
		page, err := lessons.GlossaryPage(lang.lang)
		if err != nil {
			return err
		}
		return a.printf("%s\n", page)
	}
	return cmd
}

// explain prints one term, by its ID or its name in the language. A Chinese term selects Chinese.
func (a *app) explain(term string, lang i18n.Lang) error {
	if lookup.IsChinese(term) {
		lang = i18n.Chinese
	}
	terms, err := lessons.Glossary(lang)
	if err != nil {
		return err
	}
	named := func(t lessons.Term) bool { return strings.EqualFold(t.ID, term) || strings.EqualFold(t.Name, term) }
	if t := slicex.Find(terms, named); t.ID != "" {
		return a.printf("## %s\n\n%s\n", t.Name, t.Text)
	}
	ids := termIDs(lang)
	help := cmp.Or(suggest.DidYouMean(term, ids), "; known: "+strings.Join(ids, ", "))
	return fmt.Errorf("no term %q in the glossary%s", term, help)
}

func termIDs(lang i18n.Lang) []string {
	terms, _ := lessons.Glossary(lang) // the command itself reports an error
	return slicex.Map(terms, func(t lessons.Term) string { return t.ID })
}

func (a *app) guideCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:     "guide",
		Short:   "Find the right lock for your case",
		Long:    "Print the guide to choosing a lock, followed by the interview questions.\nThe answers point to lessons where you can watch each case run.",
		Example: "  lockstep guide\n  lockstep guide --lang zh\n  lockstep guide --matrix",
		Args:    noArgs,
	}
	lang := a.addLang(cmd, langUsage)
	wantMatrix := cmd.Flags().Bool("matrix", false, "print only the table of which fault breaks which lock")
	cmd.RunE = func(*cobra.Command, []string) error {
		if *wantMatrix {
			return a.printf("%s", matrix.Plain(lang.lang))
		}
		page, err := lessons.GuidePage(lang.lang)
		if err != nil {
			return err
		}
		return a.printf("%s\n\n## %s\n\n- %s → lockstep guide --matrix\n", page, matrix.Title.In(lang.lang), matrix.Invitation.In(lang.lang))
	}
	return cmd
}
