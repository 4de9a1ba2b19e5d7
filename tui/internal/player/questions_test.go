package player

import (
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func TestQuestions_answers(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("m m", "after step 8?", "3  nobody")
		s.wantAt(wrong, 7)
		s.press("3", "─ Answer: nobody", "Right.")
		s.wantAt(wrong, 8)
		s.press("m m 1", "Your answer: A", "!Press v")
		s.press("right", "after step 23?") // the next question is not passed over
		s.press("down down down enter", "Right.")
		s.press("G G", "You foresaw 2 of 3")
		s.press("7 G", "!after step 8?")
	})
}

func TestQuestions_rightInOtherVariant(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("2 1 G 2", "With compare-and-delete your answer is right")
		s.press("v")
		s.wantAt(right, 22)
	})
}

func TestQuestions_flipKeepsQuestion(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("2 1 G v", "after step 22?", right)
	})
}

func TestQuestions_playbackStops(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("space")
		s.wait(time.Minute)
		s.wantAt(wrong, 7)
	})
}

func TestQuestions_skipping(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("7 G right 2 1 G right", "!turns the questions off")
		s.press("right esc", "Press a to turn the questions off", "!after step 23?")
		s.press("G G", "!You foresaw")
		s.press("a a 7 G", "after step 8?")
	})
}

func TestQuestions_clickAndLeave(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("7 G tab tab", "store · redis")
		s.press("esc")
		screentest.Click(s.t, s, "3  nobody")
		s.press("", "Right.")
		if s.press("m m q"); playerOf(s.App) != nil {
			s.t.Error("q does not leave a question")
		}
	})
}

func TestSettings_remembered(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("2 l", "!a ask me")
		if !playerOf(s.App).View().HideFuture {
			s.t.Error("later steps are shown at first")
		}
		s.press("a f q")
		s.open(catalog.Link{})
		s.press("m m", "a ask me")
		s.wantAt(wrong, 12)
		if playerOf(s.App).View().HideFuture {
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
		s.press("a", "✓ "+right)
	})
}

func TestPresenting_questionThenAnswer(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("p pgdown pgdown", "after step 8?", "play "+wrong)
		s.press("space", "!after step 8?")
		s.wait(time.Minute) // nothing moves by itself
		s.wantAt(wrong, 8)
		s.press("pgup", "after step 8?")
		if s.press("b"); strings.TrimSpace(screentest.Seen(s)) != "" {
			s.t.Errorf("not blank:\n%s", screentest.Seen(s))
		}
		s.press("pgdown", "after step 8?")
		s.press("esc", "just show me")
	})
}
