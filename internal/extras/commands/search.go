package commands

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/cli"
	"github.com/lockstep-sim/lockstep/internal/extras/incidents"
	"github.com/lockstep-sim/lockstep/internal/extras/lookup"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/library"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

const searchLong = `Find words in the lessons, incidents, glossary, guide and interview questions.

Ask in your own words, in English or Chinese, or paste an error message.
The best matches come first, each with the command that opens it. Case and word
endings do not matter, and the beginning of a word is enough.`

// bestMatches is how many matches are shown without --all.
const bestMatches = 5

func (a *app) searchCommand() *cobra.Command {
	var all bool
	cmd := &cobra.Command{
		Use:               "search WORDS...",
		Short:             "Find lessons, terms and interview questions",
		Long:              searchLong,
		Example:           "  lockstep search redlock\n  lockstep search not locked by current thread\n  lockstep search 看门狗续期",
		ValidArgsFunction: cobra.NoFileCompletions,
	}
	cmd.Flags().BoolVar(&all, "all", false, "show every match, not only the best five")
	cmd.RunE = func(_ *cobra.Command, args []string) error { return a.searchTexts(strings.Join(args, " "), all) }
	return cli.Interruptible(cmd)
}

// searchTexts prints the matches, best first.
func (a *app) searchTexts(typed string, all bool) error {
	if !lookup.HasWords(typed) {
		return errors.New("search needs an English or Chinese word, such as redlock")
	}
	index, err := lookup.Embedded()
	if err != nil {
		return err
	}
	query, lang := index.Parse(typed), a.AnswerLang(typed)
	matches := query.Find()
	if len(matches) == 0 {
		return a.Printf("%s\n", i18n.New("Nothing found. Try other words.", "没有找到，换个说法试试。").In(lang))
	}
	var blocks []string
	for i, m := range matches {
		if i == bestMatches && !all {
			more := i18n.New("and %d more; --all shows them\n", "还有 %d 条，加上 --all 可全部显示\n")
			blocks = append(blocks, more.Format(lang, len(matches)-i))
			break
		}
		command := openCommand(m) + a.LangArgument(typed)
		blocks = append(blocks, fmt.Sprintf("[%s] %s\n  %s\n  %s\n",
			m.Kind.Name().In(lang), m.Title.In(lang), query.Excerpt(m.Text.In(lang)), command))
	}
	return a.Printf("%s", strings.Join(blocks, "\n"))
}

// openCommand returns the command that opens an entry alone.
func openCommand(e lookup.Entry) string {
	switch e.Kind {
	case catalog.LessonText:
		return "lockstep play " + library.ShortID(e.ID)
	case catalog.IncidentText:
		return incidents.Find(e.ID).Command()
	case catalog.TermText:
		return "lockstep glossary " + e.ID
	}
	return "lockstep guide " + e.ID
}
