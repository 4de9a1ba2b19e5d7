package syllabus

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

// levelTitles lists the levels of cards, the easiest first.
var levelTitles = []i18n.Text{i18n.New("basic", "基础"), i18n.New("intermediate", "进阶"), i18n.New("advanced", "深入")}

// Cards returns the interview questions by subject and then by level, in the same order
// in every language. It fails for an unknown language.
//
// In interview.md, a heading without text names a subject,
// and the subject's cards follow it:
//
//	## ID LEVEL The question?
//
//	Also: Another way to ask it?
//
//	- a point of the answer
//
//	Say: The model answer.
//
//	Q: A follow-up question?
//	A: Its answer. -> LESSON
//
//	See: What happens there -> LESSON --variant VARIANT --at MARK
//
// A card that asks for code names it in a line "Code: NAME"; cardcode.go has the names.
// A card that replaces others lists their IDs in a line "Aliases: ID ID".
func Cards(lang Lang) ([]catalog.Card, error) {
	blocks, err := sectionsOf(lang, "interview")
	if err != nil {
		return nil, err
	}
	var cards []catalog.Card
	subject := ""
	for _, b := range blocks {
		heading := strings.TrimPrefix(b.heading, "## ")
		if b.text == "" {
			subject = heading
			continue
		}
		c, err := parseCard(heading, b.text, lang)
		if err != nil {
			return nil, fmt.Errorf("the cards in language %s, %s: %w", lang, b.heading, err)
		}
		c.Subject = subject
		c.Code = translateComments(c.Code, lang)
		cards = append(cards, c)
	}
	return cards, nil
}

func parseCard(heading, text string, lang Lang) (catalog.Card, error) {
	words := strings.SplitN(heading, " ", 3)
	level := slices.IndexFunc(levelTitles, func(t i18n.Text) bool { return len(words) == 3 && t.En == words[1] })
	if level < 0 {
		return catalog.Card{}, errors.New("want an ID, a level (basic, intermediate or advanced) and a question")
	}
	c := catalog.Card{ID: words[0], Level: levelTitles[level].In(lang), Question: words[2]}
	asked := ""
	for line := range strings.Lines(text) {
		key, rest, _ := strings.Cut(strings.TrimSpace(line), " ")
		a, err := parseAnswer(rest)
		if err != nil {
			return catalog.Card{}, err
		}
		switch key {
		case "":
		case "-":
			c.Points = append(c.Points, rest)
		case "Aliases:":
			c.Aliases = strings.Fields(rest)
		case "Also:":
			c.AlsoAsked = append(c.AlsoAsked, rest)
		case "Say:":
			c.Answer = rest
		case "Code:":
			if c.Code, err = cardCode(rest); err != nil {
				return catalog.Card{}, err
			}
		case "Q:":
			asked = rest
		case "A:":
			c.FollowUps, asked = append(c.FollowUps, catalog.FollowUp{Question: asked, Answer: a.Text, Lesson: a.Lesson}), ""
		case "See:":
			c.See = catalog.Sight{Text: a.Text, Lesson: a.Lesson, Variant: a.Variant, Mark: a.At}
		default:
			return catalog.Card{}, fmt.Errorf(
				"a line begins with %q, want -, Aliases:, Also:, Say:, Code:, Q:, A: or See:, then a space", key)
		}
	}
	return c, nil
}
