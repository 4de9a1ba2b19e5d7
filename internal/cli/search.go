package cli

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/course/library"
	"github.com/lockstep-sim/lockstep/internal/course/lookup"
	"github.com/lockstep-sim/lockstep/internal/course/whatif"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

const searchLong = `Find words in the lessons, the glossary, the guide and the interview questions.

Ask in your own words, in English or Chinese, or paste an error message.
The best matches come first. Case and word endings do not matter, and the
beginning of a word is enough.`

// bestMatches is how many matches of each kind are shown without --all.
const bestMatches = 5

// searchHeadings are indexed by lookup.Kind.
var searchHeadings = []i18n.Text{
	lookup.Lesson: i18n.New("Lessons (lockstep play ID)", "课程（lockstep play ID）"),
	lookup.Term:   i18n.New("Glossary (lockstep glossary TERM)", "术语（lockstep glossary TERM）"),
	lookup.Guide:  i18n.New("Guide (lockstep guide)", "选锁指南（lockstep guide）"),
	lookup.Card:   i18n.New("Interview questions (lockstep guide)", "面试题（lockstep guide）"),
}

func (a *app) searchCommand() *cobra.Command {
	var all bool
	cmd := &cobra.Command{
		Use:               "search WORDS...",
		Short:             "Find lessons, terms and interview questions",
		Long:              searchLong,
		Example:           "  lockstep search redlock\n  lockstep search not locked by current thread\n  lockstep search 看门狗续期",
		ValidArgsFunction: cobra.NoFileCompletions,
	}
	cmd.Flags().BoolVar(&all, "all", false, "show every match, not only the best five of each kind")
	lang := a.addLang(cmd, langUsage)
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		query := strings.Join(args, " ")
		if !lang.given && lookup.IsChinese(query) {
			lang.lang = i18n.Chinese
		}
		return a.searchTexts(query, lang.lang, all)
	}
	return interruptible(cmd)
}

// searchTexts prints the matches in a language.
func (a *app) searchTexts(typed string, lang i18n.Lang, all bool) error {
	if !lookup.HasWords(typed) {
		return errors.New("search needs an English or Chinese word, such as redlock")
	}
	index, err := lookup.Embedded()
	if err != nil {
		return err
	}
	nothing := i18n.New("Nothing found. Try other words.\n", "没有找到。请换个说法。\n").In(lang)
	return a.printf("%s", cmp.Or(listMatches(index.Parse(typed), lang, all), nothing))
}

func listMatches(query lookup.Query, lang i18n.Lang, all bool) string {
	matches := query.Find()
	var sections []string
	for kind, heading := range searchHeadings {
		found := slicex.Filter(matches, func(m lookup.Match) bool { return m.Kind == lookup.Kind(kind) })
		section, n := heading.In(lang)+"\n", len(found)
		for i, m := range found {
			if all || i < bestMatches {
				section += matchLines(query, m, lang)
			}
		}
		if !all && n > bestMatches {
			section += i18n.New("  and %d more; --all shows them\n", "  还有 %d 条，加上 --all 可全部显示\n").Format(lang, n-bestMatches)
		}
		if n > 0 {
			sections = append(sections, section)
		}
	}
	return strings.Join(sections, "\n")
}

func matchLines(query lookup.Query, m lookup.Match, lang i18n.Lang) string {
	text := fmt.Sprintf("  %s\n    %s\n", m.Title.In(lang), query.Excerpt(m.Text.In(lang)))
	switch m.Kind {
	case lookup.Lesson, lookup.Term:
		return "  " + library.ShortID(m.ID) + text
	case lookup.Card:
		setup := catalog.Setup{Lesson: library.ShortID(m.See.Lesson), Variant: m.See.Variant}
		return text + "    " + whatif.Command(setup, m.See.Mark) + "\n"
	}
	return text
}
