package app_test

import (
	"path/filepath"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/internal/extras"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/tui"
	"github.com/lockstep-sim/lockstep/tui/internal/app"
	"github.com/lockstep-sim/lockstep/tui/internal/player"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func TestOwn_outcomeHiddenWhileGuessing(t *testing.T) {
	sc, err := script.Parse("f.scn", []byte(`param ttl=300ms renew=off
variant del kind=redis/plain-delete
variant script
variant fourth # brings up the menu of variants
variant typo
client A: acquire; work 400ms; release
client B: at 350ms acquire; work 1s; release
expect A.release = ok when variant=typo`))
	if err != nil {
		t.Fatal(err)
	}
	lib := newQuickLab(t, sc, 1)
	for _, c := range []struct {
		keys, text string
		shown      bool
	}{
		{"", "breaks", false}, {"q", "breaks", false}, {"v", "breaks", false}, {"G G", "breaks no", false},
		{"i", "breaks only-owner", true}, {"G g", "breaks only-owner", true}, {"G q", "breaks only-owner", true},
		{"V g", "line 8: expected", true},
	} {
		a, _ := open(t, lib, tui.Options{Lesson: sc.ID})
		screentest.Resize(a, 160, 40)
		screentest.Press(a, strings.Fields(c.keys)...)
		if seen := screentest.Seen(a); strings.Contains(seen, ": "+c.text) != c.shown || !c.shown && strings.Contains(seen, "no invariant") {
			t.Errorf("%+v:\n%s", c, seen)
		}
	}
}

func TestOwn_inputMethodAndPaste(t *testing.T) {
	lib, id := orders(t)
	a, p := open(t, lib, tui.Options{Lesson: id, Changes: &catalog.Change{If: []string{"crash A at 50ms"}}})
	screentest.Resize(a, 120, 24)
	screentest.Press(a, "１２ｌ")
	if got := p.View().Step; got != 12 {
		t.Errorf("at step %d", got)
	}
	screentest.Press(a, "ｗ", "up", "up", "enter", "ctrl+u", "？")
	a.Update(tea.PasteMsg{Content: "\x1b[31mred\x1b[0m\r\nname\n"})
	screentest.WantSeen(t, a, "name: ？red name")
}

func TestOwn_progressFollowsTheFile(t *testing.T) {
	one, other, progress := t.TempDir(), t.TempDir(), filepath.Join(t.TempDir(), "progress.json")
	for _, c := range []struct {
		dir, path string
		seen      bool
	}{{one, "mine.scn", false}, {other, "mine.scn", false}, {one, "./mine.scn", true}, {other, filepath.Join(one, "mine.scn"), true}} {
		t.Chdir(c.dir)
		sc, err := script.Parse(c.path, []byte("variant a\nclient A: acquire; release"))
		if err != nil {
			t.Fatal(err)
		}
		a := app.NewApp(t.Context(), extras.Content(sc), tui.Options{Lesson: sc.ID, ProgressFile: progress})
		if a.Progress.Seen(sc.ID, "a") != c.seen {
			t.Errorf("want %+v", c)
		}
		a.Progress.Finish(a.Chapters[0].Lessons[0], "a")
		if problem := a.Progress.Flush(); problem != nil {
			t.Fatal(problem)
		}
	}
}

func TestOwn_endsWithoutNextLesson(t *testing.T) {
	lib, id := orders(t)
	a, _ := open(t, lib, tui.Options{Lesson: id})
	screentest.Resize(a, 80, 24)
	first := walkToEnd(t, a).variants[0]
	screentest.WantSeen(t, a, "Summary", "start again")
	screentest.Press(a, "enter")
	if v := a.Top().(*player.Player).View(); v.Lesson.ID != id || v.Shown.Name != first || v.Step != 0 {
		t.Errorf("enter does not start over:\n%s", screentest.Seen(a))
	}
}

func TestOwn_namesStayTextAndApart(t *testing.T) {
	const long = "payment-service-eu-west-"
	sc, err := script.Parse("f.scn", []byte("variant del kind=redis/plain-delete\nvariant a-_script_\n"+
		"client "+long+"1-worker: acquire; work 400ms; release\nclient "+long+"2-worker: at 10ms acquire; release"))
	if err != nil {
		t.Fatal(err)
	}
	a, _ := open(t, newQuickLab(t, sc, 1), tui.Options{Lesson: sc.ID})
	screentest.Resize(a, 80, 24)
	var names []string
	for row := range strings.SplitSeq(screentest.Seen(a), "\n") {
		if name, _, _ := strings.Cut(strings.TrimSpace(row), " "); strings.Contains(row, "unlock") {
			names = append(names, name)
		}
	}
	if len(names) != 2 || names[0] == names[1] {
		t.Errorf("the rows are named %q:\n%s", names, screentest.Seen(a))
	}
	enterUntil(t, a, "Once more")
	screentest.WantSeen(t, a, "│ a-_script_")
}
