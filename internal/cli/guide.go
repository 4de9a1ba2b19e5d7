package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

const guideLong = `Print the guide to choosing a lock, followed by the interview questions.
The answers point to lessons where you can watch each case run.

Each question has an ID beside it, such as q-payment. With one or more IDs,{{ or}}
{{with a question in your own words, }}print only those answers.`

const guideExample = `  lockstep guide
  lockstep guide q-redlock
  lockstep guide q-payment q-ttl{{
  lockstep guide how does the watchdog work
  lockstep guide --matrix}}`

func (a *App) guideCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:               "guide [ID...{{|WORDS...}}]",
		Short:             "Find the right lock for your case, or an interview answer",
		Long:              guideLong,
		Example:           guideExample,
		ValidArgsFunction: cobra.NoFileCompletions,
	}
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		if len(args) > 0 {
			return a.printGuidePages(strings.Join(args, " "))
		}
		page, err := syllabus.GuidePage(a.Lang)
		if err != nil {
			return err
		}
		return a.Printf("%s\n", page)
	}
	return cmd
}

// printGuidePages prints the pages of the guide or the interview questions that were asked for, with the
// commands that lead on. It prints nothing if one of them is unknown.
func (a *App) printGuidePages(typed string) error {
	pages := builtIn().Guide(a.AnswerLang(typed))
	ids := slicex.Map(pages, func(q catalog.Question) string { return q.ID })
	var texts []string
	for _, request := range guideRequests(typed, ids) {
		id := resolveText(request, ids, catalog.GuideText, catalog.CardText)
		if id == "" || request != typed && !slices.Contains(ids, request) {
			return a.missingText(i18n.New("the guide has nothing on %.80q", "指南里没有 %.80q"), request, ids)
		}
		page := slicex.Find(pages, func(q catalog.Question) bool { return q.ID == id })
		texts = append(texts, guideText(page, a.LangArgument(typed)))
	}
	return a.Printf("%s", strings.Join(texts, "\n"))
}

// questionPrefix begins the ID of every interview question.
const questionPrefix = "q-"

// guideRequests splits a list of IDs, and leaves a question in one piece. The IDs of the guide's own pages are
// ordinary words, such as "stock" and "job", so only the ID of an interview question marks a list.
func guideRequests(typed string, ids []string) []string {
	words := slicex.Unique(strings.Fields(strings.NewReplacer(",", " ", "，", " ", "、", " ").Replace(strings.ToLower(typed))))
	for _, word := range words {
		if strings.HasPrefix(word, questionPrefix) {
			return words
		}
		if !slices.Contains(ids, word) {
			break
		}
	}
	return []string{typed}
}

// guideText returns a page as Markdown. langArgument ends each of its commands.
func guideText(page catalog.Question, langArgument string) string {
	title := page.Title
	if strings.HasPrefix(page.ID, questionPrefix) {
		title += " `" + page.ID + "`"
	}
	var b strings.Builder
	fmt.Fprintf(&b, "## %s\n\n%s\n\n", title, page.Text)
	for _, answer := range page.Answers {
		fmt.Fprintf(&b, "- %s\n  %s%s\n", answer.Text, answerCommand(answer), langArgument)
	}
	return b.String()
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
