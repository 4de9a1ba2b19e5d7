package tui_test

import (
	"strconv"
	"strings"
	"testing"
	"unicode"

	"github.com/lockstep-sim/lockstep/lessons"
	"github.com/lockstep-sim/lockstep/tui/internal/player"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

// takeLesson goes on until it leaves the lesson, as a learner who is right at the first try. It
// calls see with the screen before each press.
func takeLesson(t *testing.T, a *screen.App, see func(frame string)) {
	t.Helper()
	p := a.Top().(*player.Player)
	for range 60 {
		if a.Top() != screen.Screen(p) {
			return
		}
		see(screentest.Seen(a))
		key := "enter"
		if q := p.View().Question; q != nil {
			key = strconv.Itoa(q.Answer + 1)
		} else if m := p.View().Move; m != nil && !m.Struck {
			key = strconv.Itoa(m.Shown + 1)
		}
		screentest.Press(a, key)
	}
	t.Fatalf("the lesson does not end:\n%s", screentest.Seen(a))
}

// wordsOfCard counts the words and numbers in a screen's card, with its title.
func wordsOfCard(frame string) (n int) {
	card := frame[strings.LastIndex(frame, "╭"):strings.LastIndex(frame, "╰")]
	for _, field := range strings.Fields(card) {
		if strings.ContainsFunc(field, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }) {
			n++
		}
	}
	return n
}

// wordsOfGoal counts the words above a move's figure.
func wordsOfGoal(m *runscreen.Move) int {
	switch {
	case m == nil:
		return 0
	case m.Struck:
		return len(strings.Fields(m.Options[m.Chosen].Result.En))
	}
	return len(strings.Fields(m.Goal.En))
}

func TestCourse_length(t *testing.T) {
	a, presses, words := newcomer(t), 1, 0
	screentest.Press(a, "enter")
	for range lessons.Path() {
		takeLesson(t, a, func(frame string) { presses, words = presses+1, words+wordsOfCard(frame)+wordsOfGoal(viewOf(a).Move) })
	}
	screentest.WantSeen(t, a, "finished the course")
	t.Logf("%d presses, %d words", presses, words)
	if presses > 150 || words > 6000 {
		t.Errorf("the course takes %d presses and has %d words; the limits are 150 and 6,000", presses, words)
	}
}
