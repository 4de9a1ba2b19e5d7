package site

import (
	"encoding/json"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/extras/extended"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/drill"
)

// interviewWords serve the template and the script, which fills in each %d.
var interviewWords = map[string]i18n.Text{
	"mock": drill.MockTitle, "mockLength": drill.MockLength, "all": drill.AllQuestions, "again": drill.ToSeeAgain,
	"practisedOf": drill.PractisedOf, "questionOf": drill.QuestionOf, "clock": drill.Clock, "countOf": drill.CountOf,
	"sayIt": drill.SayIt, "writeIt": drill.WriteIt,
	"didMention": drill.DidMention, "checkCode": drill.CheckCode,
	"model": drill.ModelAnswer, "followUps": drill.FollowUps,
	"see": drill.SeeItHappen, "comesBack": drill.ComesBack, "result": drill.Result, "unscored": drill.Unscored,
	"scoreIt": drill.ScoreIt, "noScore": drill.NoScore,
	"advice":    i18n.New("Say your answer aloud, then open the question to compare.", "先把答案说出来，再展开题目对照。"),
	"practise":  i18n.New("Practise", "练习"),
	"practised": i18n.New("answered well", "已掌握"),
	"compare":   i18n.New("Compare", "对照"),
	"goOn":      i18n.New("Go on", "继续"),
	"next":      i18n.New("Next question", "下一题"),
	"skip":      i18n.New("Skip", "跳过"),
	"end":       i18n.New("End", "结束"),
	"tryAgain":  i18n.New("Try these again", "把这些再练一遍"),
	"done":      i18n.New("Done", "完成"),
}

// interview is the data of the interview's template.
type interview struct {
	Subjects  [][]interviewCard
	Words     map[string]string
	WordsJSON string
}

type interviewCard struct {
	catalog.Card
	Minutes     int
	LessonTitle string // of the card's run
}

// Interview returns the questions by subject, and the words around them.
func (d document) Interview() (interview, error) {
	lib := extended.New(nil)
	cards, chapters := lib.Cards(d.Lang), catalog.Chapters(lib.Chapters(d.Lang))
	data := interview{Words: map[string]string{}}
	for i, c := range cards {
		if i == 0 || c.Subject != cards[i-1].Subject {
			data.Subjects = append(data.Subjects, nil)
		}
		last := &data.Subjects[len(data.Subjects)-1]
		*last = append(*last, interviewCard{c, drill.Minutes(cards, i), chapters.Find(c.See.Lesson).Title})
	}
	for key, text := range interviewWords {
		data.Words[key] = text.In(d.Lang)
	}
	encoded, err := json.Marshal(data.Words)
	data.WordsJSON = string(encoded)
	return data, err
}
