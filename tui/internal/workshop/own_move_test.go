package workshop

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	st "github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

// ownMove returns the path of a plan that plays a puzzle with a number of fixes, of which only the last one holds.
// It ends with the bug's own run. The file's title and steps contain Markdown.
func ownMove(t *testing.T, fixes int) string {
	const label = "**b** `c`"
	file := "title " + label + "\nresource seats=1 min=0\npuzzle goal no-oversell: Goal " + label + "\npuzzle moves: order\n"
	for i := range fixes + 1 {
		steps := "read seats; acquire"
		if i > 0 && i == fixes {
			steps = "acquire; read seats"
		}
		file += fmt.Sprintf("variant name%d\nclient W[2] when variant=name%[1]d: %s; work 1s \"%[1]d %[3]s\"; take seats; release\n",
			i, steps, label)
	}
	plan := saved(t, "9 min own.scn move name0")
	if err := os.WriteFile(filepath.Join(filepath.Dir(plan), "own.scn"), []byte(file), 0o600); err != nil {
		t.Fatal(err)
	}
	return plan
}

func TestPresent_ownMove(t *testing.T) {
	for fixes, wants := range map[int][]string{
		0: {"The file has no fix", "Goal **b** `c`"},
		2: {"Change b", "+ read seats", "+ work \"2 **b** `c`\"", "b) name2", "name1 breaks in"},
	} {
		app, _, _ := start(t, ownMove(t, fixes), 80, 24)
		all := strings.Join(walk(t, app), "\n")
		for _, want := range wants {
			if !strings.Contains(all, want) {
				t.Errorf("with %d fixes, no slide shows %q:\n%s", fixes, want, all)
			}
		}
	}
}

func TestPresent_ownVote(t *testing.T) {
	app, p, _ := start(t, ownMove(t, 8), 80, 24)
	for p.question() == nil {
		st.Press(app, "enter")
	}
	st.WantSeen(t, app, "name8")
	st.Press(app, "i")
	st.WantSeen(t, app, "At least one change holds")
	st.Press(app, "enter", "h")
	st.WantSeen(t, app, "h) name8")
}

func TestPresent_ownPlayOut(t *testing.T) {
	app, p, _ := start(t, ownMove(t, 0), 80, 24)
	for p.slide().puzzle == nil {
		st.Press(app, "enter")
	}
	st.Press(app, "a", "b")
	st.WantSeen(t, app, "Decided", "play out the rest")
	st.Press(app, ">")
	st.WantSeen(t, app, "You broke it!")
}
