package player

import (
	"testing"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

// walkToEnding presses enter until the player shows its route's ending.
func walkToEnding(t *testing.T, a *screen.App, p *Player) {
	t.Helper()
	for range 200 {
		if p.cursor.AtLessonEnding() {
			return
		}
		screentest.Press(a, "enter")
	}
	t.Fatal("the route does not end")
}

func TestReal_fromEndingAndBack(t *testing.T) {
	for _, c := range []struct {
		lesson, hint, title string
		keys                []string
	}{
		{"redis/05-watchdog", "in Java, with real Redisson", "Real Redisson 4.9.0, recorded", []string{"J", "enter"}},
		{"zookeeper/06-connection-loss", "J with real Curator", "Real Curator 5.9.0, recorded", []string{"J"}},
	} {
		a := overList(t, realLessons, 80, 24)
		lesson := watching(t, a, catalog.Link{Lesson: c.lesson})
		walkToEnding(t, a, lesson)
		screentest.WantSeen(t, a, c.hint)
		screentest.Press(a, c.keys...)
		screentest.WantSeen(t, a, c.title)
		screentest.Press(a, "w")
		screentest.WantSeen(t, a, "this run cannot be changed")
		walkToEnding(t, a, a.Base().(*Player))
		screentest.WantSeen(t, a, "back to the lesson")
		screentest.Press(a, "enter")
		if a.Top() != screen.Screen(lesson) || !lesson.cursor.AtEnd() {
			t.Errorf("%s: want its ending again:\n%s", c.lesson, screentest.Seen(a))
		}
	}
}

func TestReal_leadsToItsLesson(t *testing.T) {
	a := overList(t, realLessons, 80, 24)
	walkToEnding(t, a, watching(t, a, catalog.Link{Lesson: "curator/03"}))
	screentest.Press(a, "enter")
	const lesson = "zookeeper/03-predecessor"
	if p, ok := a.Base().(*Player); !ok || p.variants.LessonID() != lesson || a.Progress.Lesson(lesson).Done {
		t.Errorf("want %s, not done yet:\n%s", lesson, screentest.Seen(a))
	}
}
