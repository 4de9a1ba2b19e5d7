package app_test

import (
	"strconv"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/tui"
	"github.com/lockstep-sim/lockstep/tui/internal/app"
	"github.com/lockstep-sim/lockstep/tui/internal/progress"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

// A newcomer guesses wrong every time, which gives the longest verdicts.
func TestRoute_cardsAt80x24(t *testing.T) {
	sweep.Wide(t)
	lib := newQuickLab(t, nil, 0)
	for _, id := range sweep.Sample(lessonIDs(lib)) {
		t.Run(id, func(t *testing.T) {
			t.Parallel()
			a := app.NewApp(t.Context(), lib, tui.Options{})
			screentest.Resize(a, 80, 24)
			for range 2 {
				for _, variant := range entrances(a, id) {
					a.Progress = progress.New()
					checkCards(t, atPhase(a, id, variant))
					a.Pop()
				}
				a.SwitchLang()
			}
		})
	}
}

// checkCards checks that each card up to the ending is whole, that an opening describes its variant,
// and that a guess is judged at the step that answers it, on a card that tells no other stop.
func checkCards(t *testing.T, a *screen.App) {
	verdict, answerStep := "", 0
	for v := viewOf(a); v.End == nil; v = viewOf(a) {
		w := &walk{T: t, frame: screentest.Seen(a)}
		w.readCard()
		if v.Frame().Page.Below > 0 {
			w.fail("the card is cut")
		}
		says := func(markdown string) bool {
			var text string
			for _, line := range v.Markdown(markdown, 1000) {
				text += line.Text()
			}
			return text != "" && strings.Contains(w.pages, squeezed(text))
		}
		opening := (v.Step == 0 || v.Follows) && v.Question == nil && v.StaticScreen == nil && v.DuelRun == nil
		if opening && !says(v.Shown.Text) {
			w.fail("the opening does not say what %s does", catalog.LabelOf(v.Shown.Variant))
		}
		judges := verdict != "" && (v.Step >= answerStep || v.Question != nil || opening)
		if verdict != "" && judges != strings.Contains(w.pages, squeezed(verdict)) {
			w.fail("the verdict %q belongs to step %d", verdict, answerStep)
		}
		for _, m := range v.Shown.Run.Trace.Marks() {
			if judges && m.Step != v.Step && says(v.Shown.Run.Text(v.Lang).Narration[m.Name].Body) {
				w.fail("the verdict also tells the stop %s", m.Name)
			}
		}
		if judges {
			verdict = ""
		}
		key := "enter"
		if v.Question != nil {
			answerStep = catalog.AnswerStep(v.Question)
			wrong := (v.Question.Answer + 1) % len(v.Question.Choices)
			key, verdict = strconv.Itoa(wrong+1), v.Judge(v.Question, wrong).Text
		}
		screentest.Press(a, key)
	}
}
