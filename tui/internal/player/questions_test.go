package player

import (
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func TestQuestions_answers(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("m m", "What happens next?", "after step 8?", "3  nobody", "1–3 answer")
		s.wantAt(wrong, 7)
		s.press("3", "✓ Right: nobody.")
		s.wantAt(wrong, 8)
		s.press("m m", "A releases what it no longer has", "!after step 22?") // a stop comes before the question in its step
		s.press("m 1", "You said “A”. The answer: nobody.", "!see your answer")
		s.press("right", "after step 23?") // the next question is not passed over
		s.press("down down down", "enter  answer")
		s.press("enter", "Right: nobody.")
		s.press("G enter 7 G 3", "Right: nobody.")
		s.press("G G 1 v 7 G", "!after step 8?")
	})
}

func TestQuestions_judgedWhereTheRunAnswers(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		playerOf(s.App).learner.Predictions()[0].Explained = 21
		s.press("7 G 2", "Your guess: B", "!The answer")
		s.wantAt(wrong, 12)
		s.press("enter", "!Your guess", "You said “B”. The answer: nobody.")
		s.wantAt(wrong, 21)
		s.press("9 G", "Your guess: B", "!The answer")
	})
}

func TestQuestions_hideTheFuture(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("f 2 1 G", "╱")
		s.press("right", "after step 22?", "!╱")
	})
}

func TestQuestions_rightInOtherVariant(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("2 1 G enter 2", "v see your answer happen")
		s.press("v")
		s.wantAt(right, 22)
	})
}

func TestQuestions_flipKeepsQuestion(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("2 1 G enter v", "after step 22?", right)
	})
}

func TestQuestions_playbackStops(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("P")
		s.wait(time.Minute)
		s.wantAt(wrong, 7)
	})
}

func TestQuestions_skipping(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("7 G right 2 1 G right right", "!turns the questions off")
		s.press("right esc", "Press i to turn the questions off", "!after step 23?")
		s.press("G G i i 7 G", "after step 8?")
	})
}

func TestQuestions_clickAndLeave(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("7 G tab", "store · redis")
		s.press("esc")
		screentest.Click(s.t, s, "3  nobody")
		s.press("", "Right: nobody.")
		s.press("m m q")
		if playerOf(s.App) != nil {
			s.t.Error("q does not leave a question")
		}
	})
}

func TestSettings_remembered(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		screentest.Resize(s, 120, 24)
		s.press("2 l", "!i ask me")
		if playerOf(s.App).walker.View().Future {
			s.t.Error("later steps are shown at first")
		}
		s.press("i f q")
		s.open(catalog.Link{})
		s.press("m m", "i ask me")
		s.wantAt(wrong, 12)
		if !playerOf(s.App).walker.View().Future {
			s.t.Error("f is forgotten")
		}
	})
}

func TestVerdict_hiddenUntilSeen(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("", "!✗ "+wrong)
		s.press("G", "✗ "+wrong, "!"+right+" ✓")
		s.press("G", "!✓ "+right)
		s.press("g", "✗ "+wrong)
		s.press("v", "!✓ "+right)
		s.press("i", "✓ "+right)
	})
}

func TestPresenting_questionThenAnswer(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("p pgdown pgdown", "after step 8?", wrong+"] 1 of 2", "!"+right)
		s.press("space", "!after step 8?")
		s.wait(time.Minute) // nothing moves by itself
		s.wantAt(wrong, 8)
		s.press("pgup", "after step 8?")
		s.press("b")
		if strings.TrimSpace(screentest.Seen(s)) != "" {
			s.t.Errorf("not blank:\n%s", screentest.Seen(s))
		}
		s.press("pgdown", "after step 8?")
		s.press("esc", "just show me")
	})
}

func TestPresenting_clickerWalksOn(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("p G", "next variant", "!"+right)
		s.press("pgdown", "Once more", "2 of 2")
		s.press("G down", "Delete only what is yours.")
		s.press("right")
		if !playerOf(s.App).cursor.Presenting() || playerOf(s.App).variants.LessonID() == tracetest.MisDeleteID {
			s.t.Error("the next lesson is not presented")
		}
	})
}

func TestHelp_firstPageKeepsCoveredKeys(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("7 G 2", "v see your answer happen")
		s.press("?", "Keys to begin with", "see your answer happen")
	})
}
