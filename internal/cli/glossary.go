package cli

import (
	"strings"

	"github.com/spf13/cobra"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

func (a *App) glossaryCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:     "glossary [TERM]",
		Short:   "Explain the terms used in the lessons",
		Long:    "Print the glossary, or only the entry for TERM.",
		Example: "  lockstep glossary\n  lockstep glossary fencing-token\n  lockstep glossary --lang zh",
	}
	cmd.ValidArgsFunction = func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
		return termIDs(i18n.English), cobra.ShellCompDirectiveNoFileComp
	}
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		if len(args) > 0 {
			return a.explain(strings.Join(args, " "))
		}
		page, err := syllabus.GlossaryPage(a.Lang)
		if err != nil {
			return err
		}
		return a.Printf("%s\n", page)
	}
	return cmd
}

// explain prints one term, by its ID or by any of its names.
func (a *App) explain(term string) error {
	lang := a.AnswerLang(term)
	terms, err := syllabus.Glossary(lang)
	if err != nil {
		return err
	}
	ids := termIDs(lang)
	id := resolveText(term, ids, catalog.TermText)
	if id == "" {
		return a.missingText(i18n.New("no term %.80q in the glossary", "术语表里没有 %.80q"), term, ids)
	}
	t := slicex.Find(terms, func(t catalog.Term) bool { return t.ID == id })
	return a.Printf("## %s\n\n%s\n", t.Name, t.Text)
}

func termIDs(lang i18n.Lang) []string {
	terms, _ := syllabus.Glossary(lang) // the command itself reports an error
	return slicex.Map(terms, func(t catalog.Term) string { return t.ID })
}
