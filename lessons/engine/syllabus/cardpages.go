package syllabus

import (
	"fmt"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

var (
	levelFormat   = i18n.New("%s (%s)", "%s（%s）")
	subjectPrefix = i18n.New("Interview questions: ", "面试题：")
	subjectAdvice = i18n.New("Say your answer aloud, then open the question to compare.", "先把答案说出来，再打开题目对照。")
)

// CardsPage returns all interview questions with their IDs and answers as one Markdown text.
func CardsPage(lang Lang) (string, error) {
	cards, err := Cards(lang)
	if err != nil {
		return "", err
	}
	var b strings.Builder
	for i := range cards {
		c := &cards[i]
		if i == 0 || c.Subject != cards[i-1].Subject {
			fmt.Fprintf(&b, "## %s%s\n\n", subjectPrefix.In(lang), c.Subject)
		}
		fmt.Fprintf(&b, "### %s `q-%s`\n\n%s\n\n", cardTitle(c, lang), c.ID, cardSolution(c))
		for _, f := range c.FollowUps {
			fmt.Fprintf(&b, "%s → %s\n\n", followUpText(f), f.Lesson)
		}
		fmt.Fprintf(&b, "%s → %s\n\n", c.See.Text, playArguments(sightAnswer(c.See)))
	}
	return strings.TrimSpace(b.String()), nil
}

// withCards adds a page for each subject and card to the guide. A subject's page is named after
// its first card, so shared links depend on that card staying first.
func withCards(guide []catalog.Question, cards []catalog.Card, lang Lang) []catalog.Question {
	subject := ""
	for i := range cards {
		c := &cards[i]
		if i == 0 || c.Subject != cards[i-1].Subject {
			subject = GuideInterview + "-" + c.ID
			guide = addGuidePage(guide, catalog.Question{
				ID: GuideInterview, Answers: []catalog.Answer{{Text: c.Subject, Next: subject}},
			})
			guide = append(guide, catalog.Question{
				ID: subject, Title: subjectPrefix.In(lang) + c.Subject, Text: subjectAdvice.In(lang),
			})
		}
		page := catalog.Question{ID: "q-" + c.ID, Title: c.Question, Text: cardSolution(c), Answers: []catalog.Answer{sightAnswer(c.See)}}
		for _, f := range c.FollowUps {
			page.Text += "\n\n" + followUpText(f)
			page.Answers = append(page.Answers, catalog.Answer{Text: f.Question, Lesson: f.Lesson})
		}
		guide = addGuidePage(guide, catalog.Question{ID: subject, Answers: []catalog.Answer{{Text: cardTitle(c, lang), Next: page.ID}}})
		guide = append(guide, page)
		for _, alias := range c.Aliases {
			page.ID = "q-" + alias
			guide = append(guide, page)
		}
	}
	return guide
}

func cardTitle(c *catalog.Card, lang Lang) string {
	return levelFormat.Format(lang, c.Question, c.Level)
}

// cardSolution returns the code, the points and the model answer as Markdown.
func cardSolution(c *catalog.Card) string {
	var b strings.Builder
	if c.Code != "" {
		b.WriteString(c.Code + "\n\n")
	}
	fmt.Fprintf(&b, "- %s\n\n> %s", strings.Join(c.Points, "\n- "), c.Answer)
	return b.String()
}

func followUpText(f catalog.FollowUp) string { return "**" + f.Question + "** " + f.Answer }

// sightAnswer returns the answer that leads to a card's run.
func sightAnswer(s catalog.Sight) catalog.Answer {
	return catalog.Answer{Text: s.Text, Lesson: s.Lesson, Variant: s.Variant, At: s.Mark}
}
