package app_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/internal/extras"
	"github.com/lockstep-sim/lockstep/tui"
	"github.com/lockstep-sim/lockstep/tui/internal/app"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func TestCourse_fits80x24(t *testing.T) {
	sweep.Wide(t)
	lib := extras.Content(nil)
	for _, opts := range []tui.Options{{Lang: i18n.English}, {Lang: i18n.Chinese}, {Lang: i18n.English, ASCII: true, NoColor: true}} {
		a := app.NewApp(t.Context(), lib, opts)
		screentest.Resize(a, 80, 24)
		screentest.Press(a, "i", "j", "enter")
		for _, c := range lib.Cards(opts.Lang) {
			// A card takes at most five presses: four up to the card's run, and one to the next question.
			screentest.Press(a, "enter", "4", "enter", "enter")
			screentest.WantSeen(t, a, c.Level, c.Question, c.See.Text)
			screentest.Press(a, "enter")
		}
	}
}

func TestCourse_remembersLanguage(t *testing.T) {
	opts := tui.Options{ProgressFile: filepath.Join(t.TempDir(), "progress.json")}
	a := app.NewApp(t.Context(), screentest.Only(&screentest.Course{}), opts)
	screentest.Resize(a, 80, 24)
	screentest.Press(a, "L")
	for isDefault, want := range map[bool]string{true: "入门课程", false: "The course"} {
		opts.LangIsDefault = isDefault
		a = app.NewApp(t.Context(), screentest.Only(&screentest.Course{}), opts)
		screentest.Resize(a, 80, 24)
		screentest.WantSeen(t, a, want)
	}
}

func TestCourse_namesDamagedFileOnce(t *testing.T) {
	path := filepath.Join(t.TempDir(), "progress.json")
	if err := os.WriteFile(path, []byte("{"), 0o600); err != nil {
		t.Fatal(err)
	}
	a := app.NewApp(t.Context(), screentest.Only(&screentest.Course{}), tui.Options{ProgressFile: path})
	screentest.Resize(a, 80, 24)
	for _, want := range []bool{true, false} {
		unwrapped := strings.Join(strings.Fields(screentest.Seen(a)), "")
		if strings.Contains(unwrapped, "progress.json.damaged-1") != want {
			t.Errorf("want the file's name: %t\n%s", want, screentest.Seen(a))
		}
		screentest.Press(a, "j")
	}
}
