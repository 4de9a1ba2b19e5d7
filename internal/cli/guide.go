package cli

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/extras/extended"
	"github.com/lockstep-sim/lockstep/internal/extras/matrix"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/lessons"
)

const guideLong = `Print the guide to choosing a lock, followed by the interview questions.
The answers point to lessons where you can watch each case run.

With an ID from lockstep search, or with a question, print only that answer.`

const guideExample = `  lockstep guide
  lockstep guide q-redlock
  lockstep guide how does the watchdog work
  lockstep guide --matrix`

func (a *app) guideCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:               "guide [ID|WORDS...]",
		Short:             "Find the right lock for your case, or an interview answer",
		Long:              guideLong,
		Example:           guideExample,
		ValidArgsFunction: cobra.NoFileCompletions,
	}
	wantMatrix := cmd.Flags().Bool("matrix", false, "print only the table of which fault breaks which lock")
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		switch {
		case *wantMatrix && len(args) > 0:
			return fmt.Errorf("--matrix takes no argument: %q", args[0])
		case *wantMatrix:
			return a.printf("%s", matrix.Plain(a.lang))
		case len(args) > 0:
			return a.printGuidePage(strings.Join(args, " "))
		}
		page, err := lessons.GuidePage(a.lang)
		if err != nil {
			return err
		}
		return a.printf("%s\n\n## %s\n\n- %s → lockstep guide --matrix\n",
			page, matrix.Title.In(a.lang), matrix.Invitation.In(a.lang))
	}
	return cmd
}

// printGuidePage prints one page of the guide or one interview question, with the commands that lead on.
func (a *app) printGuidePage(typed string) error {
	pages := extended.New(nil).Guide(a.answerLang(typed))
	ids := slicex.Map(pages, func(q catalog.Question) string { return q.ID })
	id := resolveText(typed, ids, catalog.GuideText, catalog.CardText)
	if id == "" {
		return a.missingText(i18n.New("the guide has nothing on %.80q", "指南里没有 %.80q"), typed, ids)
	}
	page := slicex.Find(pages, func(q catalog.Question) bool { return q.ID == id })
	var b strings.Builder
	fmt.Fprintf(&b, "## %s\n\n%s\n\n", page.Title, page.Text)
	for _, answer := range page.Answers {
		fmt.Fprintf(&b, "- %s\n  %s%s\n", answer.Text, answerCommand(answer), a.langArgument(typed))
	}
	return a.printf("%s", b.String())
}

// answerCommand returns the command that follows an answer.
func answerCommand(answer catalog.Answer) string {
	if answer.Lesson == "" {
		return "lockstep guide " + answer.Next
	}
	setup := catalog.Setup{Lesson: answer.Lesson, Variant: answer.Variant}
	if answer.Changes != nil {
		setup.Change = *answer.Changes
	}
	return catalog.Command(setup, answer.At)
}
