package tui_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"github.com/lockstep-sim/lockstep/internal/course/library"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/lessons"
	"github.com/lockstep-sim/lockstep/tui"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/player"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

const crashLesson = "redis/01-setnx-expire-crash"

func viewOf(a *screen.App) *runscreen.View { return a.Top().(*player.Player).View() }

// inLesson opens a lesson as its entry in the list does.
func inLesson(t *testing.T, id string) *screen.App {
	a := newcomer(t)
	a.OpenLesson(id)
	screentest.Finish(a, a.Init())
	return a
}

func wantPhase(t *testing.T, a *screen.App, name string) {
	t.Helper()
	if got := viewOf(a).Shown.Name; got != name {
		t.Fatalf("the screen shows %s, want %s:\n%s", got, name, screentest.Seen(a))
	}
}

// atAttack enters the course's third lesson from the start screen, and skips to its dial.
func atAttack(t *testing.T) (*screen.App, *catalog.Duel) {
	a := newcomer(t)
	screentest.Press(a, "3", "enter")
	skipTo(t, a, catalog.AttackPhase)
	return a, viewOf(a).Exhibit.Duel
}

func skipTo(t *testing.T, a *screen.App, phase string) {
	t.Helper()
	for range a.Library.Phases(viewOf(a).Lesson.ID) {
		if viewOf(a).Shown.Name != phase {
			screentest.Press(a, "n")
		}
	}
	wantPhase(t, a, phase)
}

func TestDuel_rightAtOnce(t *testing.T) {
	a, d := atAttack(t)
	screentest.Press(a, "n")
	right, _ := patchKeys(d)
	screentest.Press(a, right)
	for _, s := range d.Strips() {
		screentest.WantSeen(t, a, s.Label.En, s.Dial.En, s.Question.En)
	}
	walkToEnd(t, a)
	if seen := screentest.Seen(a); strings.Contains(seen, d.Attack().Question.En) {
		t.Errorf("the ending repeats the strips:\n%s", seen)
	}
}

func TestDuel_skipsTheRunThatAWrongPatchHasShown(t *testing.T) {
	for keys, want := range map[string]string{
		"n 2 enter":               "race",
		"n 1 2 enter":             "race", // the verdict alone shows no run
		"n 1 enter enter 2 enter": "script",
	} {
		a, _ := atAttack(t)
		screentest.Press(a, strings.Fields(keys)...)
		wantPhase(t, a, want)
	}
}

func TestDuel_escapeClosesTheMessagesFirst(t *testing.T) {
	a, _ := atAttack(t)
	picture := screentest.Seen(a)
	if screentest.Press(a, "d", "esc"); screentest.Seen(a) != picture {
		t.Errorf("want the picture again:\n%s", screentest.Seen(a))
	}
}

func TestDuel_freeLockStartsAtThePrimary(t *testing.T) {
	screentest.WantSeen(t, inLesson(t, "redis/09-failover"), "primary   ━")
}

func TestDuel_withoutAChoice(t *testing.T) {
	const id = "redis/13-redlock-clock-jump"
	a := inLesson(t, id)
	skipTo(t, a, catalog.AttackPhase)
	screentest.WantSeen(t, a, "pgup look back")
	screentest.Press(a, slices.Repeat([]string{"right"}, viewOf(a).Exhibit.Duel.Edge)...)
	screentest.WantSeen(t, a, "You broke it!")
	screentest.Press(a, "n")
	wantPhase(t, a, catalog.FixPhase)
	a.Progress.Answer(id, catalog.PatchPhase, false) // as release 5 may have stored it
	walkToEnd(t, a)
	if got := scoreOf(a, id); got.Answered != 1 || got.Wrong != 0 {
		t.Errorf("the old answer must stay, and no longer recommend the lesson: %+v", got)
	}
	wantPhase(t, atPhase(newcomer(t), id, catalog.PatchPhase), catalog.AttackPhase) // a released link
}

func TestDial_showsCodeOnlyOnRequest(t *testing.T) {
	for id, want := range map[string]string{
		"redis/15-long-pause":         "const renewScript",
		"fencing/01-stale-write":      "const updateSQL",
		"redis/09-failover":           "const acquireScript",
		"redis/13-redlock-clock-jump": "redlock_protocol.go",
	} {
		a := inLesson(t, id)
		screentest.Resize(a, 200, 50)
		skipTo(t, a, catalog.AttackPhase)
		if seen := screentest.Seen(a); strings.Contains(seen, ".go") || viewOf(a).CardWidth() != 198 {
			t.Errorf("the picture lacks the whole width:\n%s", seen)
		}
		screentest.Press(a, "s")
		screentest.WantSeen(t, a, want)
		if !viewOf(a).ShowsFigure() {
			t.Error("the code covers the picture")
		}
	}
}

func TestTitle_numbersOnlyTheCoursesRuns(t *testing.T) {
	for _, c := range []struct{ lesson, variant, want string }{
		{"fencing/01-stale-write", catalog.AttackPhase, "6/12"},
		{"fencing/01-stale-write", "meet", "6/12"},
		{"fencing/01-stale-write", "fenced-resource", ""},
		{"why/01-local-mutex", "local-mutex", "1/12"},
	} {
		a := newcomer(t)
		a.Open(catalog.Link{Lesson: c.lesson, Variant: c.variant})
		screentest.Finish(a, a.Init())
		if got := viewOf(a).Number; got != c.want {
			t.Errorf("%s, %s has the number %q, want %q", c.lesson, c.variant, got, c.want)
		}
	}
}

// patchKeys returns the keys of the right patch and of a wrong one.
func patchKeys(d *catalog.Duel) (right, wrong string) {
	return strconv.Itoa(d.RightPatch() + 1), strconv.Itoa((d.RightPatch()+1)%len(d.Patches) + 1)
}

func TestDuel_score(t *testing.T) {
	sweep.Only(t)
	for keys, want := range map[string]score{
		"EDGE":                              {Broke: 1},
		"right":                             {},
		"enter EDGE":                        {},
		"tab EDGE":                          {},
		"p EDGE p g":                        {},
		"n pgup pgup pgup pgup pgup n EDGE": {},
		"n RIGHT":                           {Right: 1, Answered: 1},
		"n WRONG":                           {Wrong: 1, Answered: 1},
		"n WRONG enter enter RIGHT":         {Wrong: 1, Answered: 1},
		"n RIGHT pgup WRONG":                {Right: 1, Answered: 1},
		"n tab pgup RIGHT":                  {},
		"n n pgup pgup RIGHT":               {},
		"tab q enter EDGE":                  {},
		"n tab q enter RIGHT":               {},
		"n n q enter pgup pgup RIGHT":       {},
		"right q enter EDGE":                {Broke: 1},
		"n q enter RIGHT":                   {Right: 1, Answered: 1},
		"n p RIGHT":                         {},
		"n WRONG q enter RIGHT":             {Wrong: 1, Answered: 1},
	} {
		a, d := atAttack(t)
		right, wrong := patchKeys(d)
		edge := "g" + strings.Repeat(" +", d.Edge)
		typed := strings.NewReplacer("RIGHT", right, "WRONG", wrong, "EDGE", edge).Replace(keys)
		screentest.Press(a, strings.Fields(typed)...)
		if got := scoreOf(a, delLesson); got != want {
			t.Errorf("%s: the score is %+v, want %+v", keys, got, want)
		}
	}
}

func TestDuel_wrongPatch(t *testing.T) {
	a, d := atAttack(t)
	screentest.Press(a, "n")
	for _, patch := range d.Patches {
		if patch.Right {
			continue
		}
		screentest.Click(t, a, patch.Label.En)
		screentest.WantSeen(t, a, d.Attack().Question.En, "✗ "+d.Rounds[patch.LastRound()].Label.En)
		if seen := screentest.Seen(a); strings.Contains(seen, "✓") {
			t.Errorf("the verdict shows the right patch:\n%s", seen)
		}
		if screentest.Press(a, "enter"); !viewOf(a).Exhibit.Result().Breaks {
			t.Errorf("the patch does not break:\n%s", screentest.Seen(a))
		}
		screentest.Press(a, "enter")
		screentest.WantSeen(t, a, patch.Label.En+" ✗")
	}
	screentest.Press(a, "g")
	screentest.Press(a, slices.Repeat([]string{"down"}, d.RightPatch())...)
	screentest.Press(a, "enter")
	screentest.WantSeen(t, a, "✓ That stops it")
}

func TestDuel_stepsThroughTheOwnRun(t *testing.T) {
	a, d := atAttack(t)
	last := len(d.Values) - 1
	stops := d.Attack().Positions[last].Stops
	screentest.Press(a, "G")
	for _, c := range []struct {
		key  string
		step int
	}{
		{"enter", stops[0]}, {"left", stops[0] - 1}, {"enter", stops[0]}, {"right", stops[0] + 1}, {"pgup", stops[0]},
		{"enter", stops[1]}, {"left", stops[1] - 1}, {"L", stops[1] - 1}, {"enter", stops[1]},
	} {
		if screentest.Press(a, c.key); viewOf(a).Step != c.step {
			t.Fatalf("%s leads to step %d, want %d", c.key, viewOf(a).Step, c.step)
		}
		wantPosition(t, a, last)
	}
	if screentest.Press(a, "d"); !viewOf(a).ShowsMessages() {
		t.Error("d shows no messages")
	}
	screentest.Press(a, "s")
	screentest.WantSeen(t, a, "redis2/lock.go")
	skipTo(t, a, catalog.FixPhase)
	wantPosition(t, a, last)
}

func TestDuel_clickerGoesOnAndBack(t *testing.T) {
	for _, id := range []string{delLesson, "choose/01-holder-crash"} {
		a := inLesson(t, id)
		var forth, back []string
		for screentest.Press(a, "p"); viewOf(a).End == nil && len(forth) < 100; screentest.Press(a, "right") {
			forth = append(forth, viewOf(a).Shown.Name)
		}
		for screentest.Press(a, "left"); a.Notice == "" && len(back) < 100; screentest.Press(a, "left") {
			back = append(back, viewOf(a).Shown.Name)
		}
		slices.Reverse(back)
		forth, back = slices.Compact(forth), slices.Compact(back)
		if want := phaseNames(a, id); !slices.Equal(forth, want) || !slices.Equal(back, want) {
			t.Errorf("going on shows %q, and going back %q; want %q", forth, back, want)
		}
	}
}

func TestDuel_resumes(t *testing.T) {
	a, _ := atAttack(t)
	screentest.Press(a, "n", "q")
	screentest.WantSeen(t, a, "go on: fix it")
	screentest.Press(a, "enter")
	wantPhase(t, a, catalog.PatchPhase)
	walkToEnd(t, a)
	screentest.Press(a, "q", "k")
	screentest.WantSeen(t, a, "see it again", fmt.Sprintf("1 of %d", len(lessons.Path())))
}

func TestDuel_releasedRematchWithoutPatch(t *testing.T) {
	wantPhase(t, atPhase(newcomer(t), "redis/15-long-pause", catalog.FixPhase), catalog.AttackPhase)
}

func TestDuel_visitsTheNarratedVariants(t *testing.T) {
	a, _ := atAttack(t)
	screentest.Press(a, "right", "y")
	screentest.WantSeen(t, a, "--variant move")
	screentest.Press(a, "v")
	wantPhase(t, a, "del")
	screentest.WantSeen(t, a, "narrated run", "q leads back")
	for viewOf(a).Exhibit == nil {
		screentest.Press(a, "q")
	}
	wantPosition(t, a, 1)
	screentest.Press(a, "v")
	enterUntil(t, a, "back to the lesson")
	screentest.WantSeen(t, a, "✗ plain DEL  A deletes it", "✓ compare, then delete  it stays")
	screentest.Press(a, "enter")
	wantPosition(t, a, 1)
	walkToEnd(t, a)
	a.Update(screentest.KeyMsg("b"))
	screentest.WantSeen(t, a, "What breaks this run?")
	wantPhase(t, a, catalog.FixPhase)
}

func TestDuel_whatIfChangesTheShownRun(t *testing.T) {
	for _, keys := range []string{"G", "G enter", "right"} {
		a, d := atAttack(t)
		screentest.Press(a, strings.Fields(keys)...)
		before := viewOf(a)
		screentest.Press(a, "w", "down", "enter", "enter", "m") // a crash
		v := viewOf(a)
		name := catalog.RunName(catalog.AttackPhase, before.DuelRun.Position)
		if own := a.Progress.Lesson(delLesson).Own; !v.Shown.Own || len(own) != 1 || own[0].Base != name {
			t.Fatalf("%s: the own variants are %+v, want one of %s:\n%s", keys, own, name, screentest.Seen(a))
		}
		screentest.Press(a, "y")
		screentest.WantSeen(t, a, name, "--if")
		screentest.Press(a, "q", "G", "G")
		screentest.WantSeen(t, a, "back to "+d.Attack().Label.En)
		screentest.Press(a, "enter")
		if after := viewOf(a); after.Shows(route.KindDial) != before.Shows(route.KindDial) || after.Step != before.Step {
			t.Errorf("%s: the way back leads to\n%s", keys, screentest.Seen(a))
		}
		wantPosition(t, a, before.DuelRun.Position)
	}
}

func TestDuel_linkToAChangedRun(t *testing.T) {
	a, name := newcomer(t), catalog.RunName(catalog.AttackPhase, 7)
	a.Open(catalog.Link{Lesson: delLesson, Variant: name}.With(&catalog.Change{If: []string{"crash B at 400ms"}}))
	screentest.Finish(a, a.Init())
	if !viewOf(a).Shown.Own {
		t.Fatalf("the link opens\n%s", screentest.Seen(a))
	}
	screentest.Press(a, "q")
	wantPosition(t, a, 7)
}

func TestDuel_runHasTheUsualKeys(t *testing.T) {
	a := atPhase(newcomer(t), delLesson, catalog.FixPhase)
	screentest.Press(a, "c")
	screentest.WantSeen(t, a, viewOf(a).DuelRun.Duel.Attack().Label.En)
	if screentest.Press(a, "c", "3", "G"); viewOf(a).Step != 3 {
		t.Errorf("3G leads to step %d", viewOf(a).Step)
	}
	if screentest.Press(a, "G", "G", "/", "S", "E", "T", "enter"); viewOf(a).Hits == nil || viewOf(a).End != nil {
		t.Errorf("want hits, and no summary:\n%s", screentest.Seen(a))
	}
}

func TestDuel_showsCodeWhereALineExplainsTheStop(t *testing.T) {
	for _, size := range [][2]int{{120, 36}, {200, 50}} {
		a := atPhase(newcomer(t), delLesson, catalog.AttackPhase)
		screentest.Resize(a, size[0], size[1])
		enterUntil(t, a, "A releases at")
		screentest.WantSeen(t, a, "▶", `"DEL", l.Key`, "DEL removes B's lock")
		enterUntil(t, a, "C finds no key")
		if seen := screentest.Seen(a); strings.Contains(seen, ".go") {
			t.Errorf("C's SET does not explain why it gets in:\n%s", seen)
		}
	}
}

func TestDuel_everySizeInASCII(t *testing.T) {
	sweep.Only(t)
	a := tui.NewApp(t.Context(), library.New(nil), tui.Options{ASCII: true})
	for _, size := range [][2]int{{40, 12}, {56, 16}, {60, 40}, {200, 50}} {
		for _, id := range []string{crashLesson, delLesson} {
			screentest.Resize(a, size[0], size[1])
			takeWrongPatches(t, atPhase(a, id, ""), func(v *runscreen.View) {
				seen := screentest.Seen(a)
				if !strings.Contains(seen, "[enter]") ||
					strings.ContainsFunc(seen, func(r rune) bool { return r > '~' }) {
					t.Fatalf("want ASCII, and a way on:\n%s", seen)
				}
			})
		}
	}
}

func TestDuel_anyKeys(t *testing.T) {
	keys := strings.Fields("enter enter n pgup pgdown left right right up down tab 1 2 3 g G m M d s z u y p L a v c " +
		"q q backspace + f J t K ? A V M P")
	sizes := [][2]int{{40, 12}, {60, 18}, {80, 24}, {120, 40}, {200, 50}}
	a, rng := newcomer(t), rand.New(rand.NewPCG(1, 2))
	for _, id := range sweep.Sample(lessons.Path()) {
		for _, phase := range a.Library.Phases(id) {
			a.PopAll()
			size := sizes[rng.IntN(len(sizes))]
			screentest.Resize(atPhase(a, id, phase.Name), size[0], size[1])
			for n := 0; n < 40 && !a.IsFirst(a.Top()); n++ {
				screentest.MouseAt(a, rng.IntN(size[0]), rng.IntN(size[1]), tea.MouseButtonLeft)
				screentest.Press(a, keys[rng.IntN(len(keys))])
				fits(t, n, size, screentest.Seen(a))
			}
		}
	}
}

type brokenMaterial struct{ *library.Library }

func (brokenMaterial) Material(context.Context, string) (*catalog.Material, error) {
	return nil, errors.New("no store")
}

func TestDuel_failureDoesNotEndTheRoute(t *testing.T) {
	a := tui.NewApp(t.Context(), brokenMaterial{library.New(nil)}, tui.Options{Lesson: delLesson})
	screentest.Finish(a, a.Init())
	screentest.Resize(a, 80, 24)
	screentest.WantSeen(t, a, "Only the narrated variants run: no store")
	if walkToEnd(t, a); !a.Progress.Lesson(delLesson).Done {
		t.Error("the lesson is not done")
	}
}

func TestEnding_searchesTheFixThatItShows(t *testing.T) {
	const id = "redis/04-ttl-dilemma"
	a := inLesson(t, id)
	walkToEnd(t, a)
	fix := lessons.RouteOf(id).Pair[1]
	if viewOf(a).Shown.Name == fix {
		t.Fatal("this test needs a route that goes on after its fix")
	}
	a.Update(screentest.KeyMsg("b"))
	screentest.WantSeen(t, a, "What breaks this run?")
	wantPhase(t, a, fix)
}

func TestMessages_beliefKeepsItsColour(t *testing.T) {
	a := atPhase(newcomer(t), crashLesson, "set-nx-px")
	screentest.Press(a, "G")
	for _, view := range []string{"picture", "messages"} {
		area, bars := a.Theme.Canvas(a.Width, a.Height).Area(), 0
		a.Top().Draw(area)
		for cell := range a.Width * a.Height {
			if text, look := area.At(cell%a.Width, cell/a.Width); text == "█" {
				if bars++; look.Role() == looks.Good {
					t.Fatalf("a belief is green in the %s:\n%s", view, screentest.Seen(a))
				}
			}
		}
		if bars == 0 {
			t.Errorf("no belief in the %s:\n%s", view, screentest.Seen(a))
		}
		screentest.Press(a, "d")
	}
}

func TestDuel_acrossRestarts(t *testing.T) {
	file := filepath.Join(t.TempDir(), "progress.json")
	start := func(lesson string) *screen.App {
		a := tui.NewApp(t.Context(), library.New(nil), tui.Options{Lesson: lesson, ProgressFile: file})
		screentest.Finish(a, a.Init())
		screentest.Resize(a, 80, 24)
		return a
	}
	a := start(delLesson)
	skipTo(t, a, catalog.PatchPhase)
	right, _ := patchKeys(viewOf(a).Exhibit.Duel)
	screentest.Press(a, "tab", "q")
	screentest.Press(start(delLesson), "right", "q")

	a = start("")
	screentest.Press(a, "enter")
	wantPhase(t, a, catalog.PatchPhase)
	screentest.Press(a, right)
	screentest.Press(atPhase(a, delLesson, catalog.AttackPhase), "right", "right", "right")
	if got := scoreOf(a, delLesson); got != (score{}) {
		t.Errorf("shown answers score %+v", got)
	}
}

func TestDuel_keysWhileLoading(t *testing.T) {
	for _, key := range []string{"v", "V", "2", "h", "enter"} {
		a := newcomer(t)
		a.Open(catalog.Link{Lesson: delLesson, Variant: catalog.PatchPhase})
		_, material := a.Update(firstResult(a.Init()))
		screentest.Press(a, key)
		screentest.Finish(a, material)
		if wantPhase(t, a, catalog.PatchPhase); a.Count != 0 || a.Notice != "" {
			t.Errorf("%s leaves the count %d and the notice %q", key, a.Count, a.Notice)
		}
	}
}

// firstResult runs only the first command of a batch.
func firstResult(cmd tea.Cmd) tea.Msg {
	msg := cmd()
	if batch, ok := msg.(tea.BatchMsg); ok {
		return firstResult(batch[0])
	}
	return msg
}

func TestDuel_preparesRoundsAhead(t *testing.T) {
	a := newcomer(t)
	a.Open(catalog.Link{Lesson: delLesson, Variant: catalog.PatchPhase})
	_, material := a.Update(firstResult(a.Init()))
	_, ahead := a.Update(firstResult(material))
	screentest.Press(a, "tab")
	for !strings.Contains(viewOf(a).Enter[0], "the fix") {
		screentest.Press(a, "enter")
	}
	_, awaited := a.Update(screentest.KeyMsg("enter"))
	screentest.WantSeen(t, a, "loading…")
	screentest.Press(a, "enter")

	var background sync.WaitGroup
	background.Go(func() { firstResult(ahead) })
	screentest.Finish(a, awaited)
	frame, b := screentest.Seen(a), viewOf(a).DuelRun
	if b == nil || viewOf(a).Step != b.Result().Stops[0] {
		t.Fatalf("want the next run's first stop:\n%s", frame)
	}
	background.Wait()
	for name := range b.Duel.Rounds {
		if !b.Ready(name) {
			t.Errorf("%s is not prepared", name)
		}
	}
}

func TestDuel_skipExplainsItself(t *testing.T) {
	a := atPhase(newcomer(t), delLesson, "remember")
	screentest.Press(a, "n")
	screentest.WantSeen(t, a, "nothing to skip")
	screentest.Press(atPhase(a, "why/01-local-mutex", "lock"), "n")
	screentest.WantSeen(t, a, "The ending needs this run")
	screentest.Press(a, "n")
	screentest.WantSeen(t, a, "nothing to skip")
}

func TestDuel_laterSteps(t *testing.T) {
	hole := regexp.MustCompile(`━ ━+ ━`)
	for _, id := range []string{crashLesson, "zookeeper/02-herd"} {
		a := atPhase(newcomer(t), id, catalog.AttackPhase)
		if screentest.Press(a, "tab", "enter", "g"); viewOf(a).Future {
			t.Errorf("%s shows later steps without colours", id)
		}
		a.Theme = looks.NewTheme(false, looks.Colors16, looks.BackgroundDark)
		if frame := screentest.Seen(a); !viewOf(a).Future || hole.MatchString(frame) {
			t.Errorf("want later steps, with a whole line:\n%s", frame)
		}
	}
	a := atPhase(newcomer(t), delLesson, "del")
	screentest.Press(a, "right", "f")
	screentest.WantSeen(t, a, "◂ now   still to come ▸")
}

func TestOpening_planBesideTheCrowd(t *testing.T) {
	a := newcomer(t)
	screentest.WantSeen(t, atPhase(a, a.Chapters.Resolve("database/08"), ""), "W3–W12     between")
}

func TestDuel_textSaysThatItsTimesDiffer(t *testing.T) {
	a := atPhase(newcomer(t), delLesson, catalog.FixPhase)
	screentest.Press(a, "t")
	screentest.WantSeen(t, a, "This text follows the lesson's variants", "What happens")
}
