package app_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/internal/extras"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
	"github.com/lockstep-sim/lockstep/tui"
	"github.com/lockstep-sim/lockstep/tui/internal/app"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

// atPhase opens a phase of a lesson, as a link does.
func atPhase(a *screen.App, id, phase string) *screen.App {
	a.Open(catalog.Link{Lesson: id, Variant: phase})
	screentest.Finish(a, a.Init())
	return a
}

func wantPosition(t *testing.T, a *screen.App, want int) {
	t.Helper()
	b := viewOf(a).DuelRun
	if b.Position != want {
		t.Fatalf("the dial is at %d, want %d:\n%s", b.Position, want, screentest.Seen(a))
	}
	screentest.WantSeen(t, a, b.Attack().Values[want].In(a.Lang))
}

// cellOf returns the first cell that shows a text, or -1, -1.
func cellOf(frame, text string) (x, y int) {
	for y, line := range strings.Split(frame, "\n") {
		if before, _, ok := strings.Cut(line, text); ok {
			return cells.Width(before), y
		}
	}
	return -1, -1
}

func TestDial_keysAndMouse(t *testing.T) {
	const knob = "[●]"
	a, _ := atGuess(t)
	screentest.Press(a, "tab", "g", "left", "right", "right", "left")
	wantPosition(t, a, 1)
	before, _ := cellOf(screentest.Seen(a), knob)
	screentest.MouseAt(a, 40, 8, tea.MouseWheelDown)
	wantPosition(t, a, 2)
	x, y := cellOf(screentest.Seen(a), knob)
	each := x - before
	screentest.MouseAt(a, x+5*each, y, tea.MouseLeft)
	wantPosition(t, a, 7)
	drag := func(x int) {
		a.Update(tea.MouseMotionMsg{X: x, Y: y - 3, Button: tea.MouseLeft})
	}
	drag(x + 2*each)
	wantPosition(t, a, 4)
	drag(0)
	wantPosition(t, a, 0)
	screentest.MouseAt(a, 40, 8, tea.MouseLeft) // on the picture
	drag(60)
	wantPosition(t, a, 0)
	screentest.Press(a, "G", "right")
	wantPosition(t, a, len(viewOf(a).StaticScreen.Attack().Values)-1)
}

func TestDial_places(t *testing.T) {
	a := atPhase(newcomer(t), "choose/01-holder-crash", catalog.AttackPhase)
	screentest.Click(t, a, "? "+viewOf(a).StaticScreen.Attack().Values[2].En)
	screentest.Press(a, "enter")
	wantPosition(t, a, 2)
}

func TestDial_resultOnTheSmallestScreen(t *testing.T) {
	for _, id := range []string{"choose/01-holder-crash", "database/03-clock"} {
		a := atPhase(newcomer(t), id, catalog.AttackPhase)
		screentest.Resize(a, 40, 12)
		screentest.Press(a, "tab")
		screentest.WantSeen(t, a, "attack works")
		screentest.Press(a, "g")
		wantUnseen(t, a, "attack works")
	}
}

func TestDial_showsOnlyItsOwnValues(t *testing.T) {
	a := atPhase(newcomer(t), "zookeeper/02-herd", catalog.AttackPhase)
	screentest.Press(a, "tab")
	screentest.WantSeen(t, a, "│ 1 ········████████  [●]    8", "wakes all 8")
	screentest.Press(a, "n")
	screentest.WantSeen(t, a, "Test a change")
}

func TestDial_showsTheLostKeepAlive(t *testing.T) {
	a := newcomer(t)
	screentest.Press(atPhase(a, a.Chapters.Resolve("etcd/02"), catalog.AttackPhase), "7", "enter")
	if frame := screentest.Seen(a); strings.Contains(frame, "ms late") || !strings.Contains(frame, "×") {
		t.Errorf("want a lost message, and no slow one:\n%s", frame)
	}
}

// It takes every wrong patch, turns every dial to every position, and steps through each of those runs.
func TestDuels_nothingIsCutOrJumps(t *testing.T) {
	sweep.Wide(t)
	lib, ids := extras.Content(nil), []string{dialLesson, guessLesson}
	if sweep.Wanted() {
		ids = lessonIDs(lib)
	}
	for _, id := range ids {
		if lib.Phases(id) == nil {
			continue
		}
		t.Run(id, func(t *testing.T) {
			t.Parallel()
			for _, lang := range []i18n.Lang{i18n.English, i18n.Chinese} {
				a := app.NewApp(t.Context(), lib, tui.Options{Lang: lang})
				app.KnowSigns(a)
				screentest.Resize(a, 80, 24)
				c := screenCheck{t, atPhase(a, id, ""), map[string]bool{}}
				takeWrongPatches(t, a, c.screen)
			}
		})
	}
}

// screenCheck reports each fault of a screen once.
type screenCheck struct {
	*testing.T
	app      *screen.App
	reported map[string]bool
}

func (c screenCheck) report(fault string) {
	v := viewOf(c.app)
	if key := fmt.Sprintf("%s, %s: %s", c.app.Lang, v.Shown.Name, fault); !c.reported[key] {
		c.reported[key] = true
		c.Errorf("%s:\n%s", key, screentest.Seen(c.app))
	}
}

func (c screenCheck) screen(v *runscreen.View) {
	if v.StaticScreen == nil && v.DuelRun == nil {
		return
	}
	if v.Shows(route.KindPatches) && regexp.MustCompile(`(?m)^ +[-+] `).MatchString(screentest.Seen(c.app)) {
		c.report("the choice shows code")
	}
	c.uncut()
	if !v.Shows(route.KindDial) {
		return
	}
	rows := map[string]int{}
	if v.StaticScreen.Guessing {
		c.still(c.uncut(), rows)
		screentest.Press(c.app, "G")
		c.still(c.uncut(), rows)
		screentest.Press(c.app, "enter")
	}
	screentest.Press(c.app, "g")
	for _, position := range v.StaticScreen.Round().Positions {
		c.still(c.uncut(), rows)
		if v.Shown.Name == catalog.AttackPhase && position.Breaks {
			for range position.Stops {
				screentest.Press(c.app, "enter")
				c.still(c.uncut(), rows)
			}
			screentest.Press(c.app, slices.Repeat([]string{"pgup"}, len(position.Stops))...)
		}
		screentest.Press(c.app, "right")
	}
	if v.StaticScreen.Round().HasGoal() {
		screentest.Press(c.app, "tab")
	}
}

// uncut returns the frame, which must show its whole card, its code and its picture.
func (c screenCheck) uncut() string {
	v, frame := viewOf(c.app), screentest.Seen(c.app)
	if v.Frame().Page.Below > 0 {
		c.report("the card needs a second page")
	}
	if v.DuelRun != nil && !v.ShowsFigure() {
		c.report("the picture does not fit")
	}
	for _, line := range codeOf(v) {
		if !strings.Contains(frame, strings.TrimSpace(line.Text)) {
			c.report("the code is cut or wrapped")
		}
	}
	return frame
}

// codeOf returns the lines that a static screen must show. An ending may leave its patch out.
func codeOf(v *runscreen.View) (lines []catalog.CodeLine) {
	switch b := v.StaticScreen; {
	case v.Shows(route.KindCode):
		for _, block := range b.Sheets[b.Screen.Sheet].Blocks {
			lines = append(lines, block.Lines...)
		}
	case v.Shows(route.KindVerdict):
		return b.Patches[b.Screen.Patch].Lines
	}
	return lines
}

// still checks that the card and the lanes are where earlier frames had them.
func (c screenCheck) still(frame string, rows map[string]int) {
	const headRows = 3 // a headline may begin with a name
	names := []string{"^ ╭", "^ ╰"}
	for _, lane := range viewOf(c.app).Shown.Run.Scene.Lanes {
		names = append(names, "^  "+lane.Name.In(c.app.Lang)+"  ")
	}
	body := strings.SplitN(strings.ReplaceAll(frame, "\n", "  \n^"), "\n", headRows+1)[headRows]
	for _, name := range names {
		_, y := cellOf(body, name)
		if y < 0 {
			continue
		}
		if run := viewOf(c.app).Shown.Run.Scene; !strings.ContainsAny(name, "╭╰") {
			// A crowd, or another number of rows of data, makes it another picture.
			name += fmt.Sprintf("(crowd: %t, rows: %d)", run.Crowd != nil, len(run.Rows))
		}
		if before, known := rows[name]; known && before != y {
			c.report(strings.Trim(name, "^ ") + " jumps")
		}
		rows[name] = y
	}
}

// BenchmarkDial turns the attack's dial to a position that has not been drawn yet. The limit is 50 ms.
func BenchmarkDial(b *testing.B) {
	for _, id := range []string{dialLesson, "zookeeper/02-herd"} {
		b.Run(id, func(b *testing.B) {
			a := app.NewApp(b.Context(), extras.Content(nil), tui.Options{})
			screentest.Resize(a, 200, 50)
			turns := len(viewOf(atPhase(a, id, catalog.AttackPhase)).StaticScreen.Attack().Values) - 1
			screentest.Press(a, "tab")
			for i := 0; b.Loop(); i++ {
				if i%turns == 0 {
					b.StopTimer()
					viewOf(a).Cache.Forget()
					screentest.Press(a, "g")
					a.View()
					b.StartTimer()
				}
				screentest.Press(a, "right")
				a.View()
			}
		})
	}
}

// BenchmarkRound draws the first frame of a round that has been prepared. The limit is 50 ms.
func BenchmarkRound(b *testing.B) {
	a := app.NewApp(b.Context(), extras.Content(nil), tui.Options{})
	screentest.Resize(a, 80, 24)
	atPhase(a, "redis/13-redlock-clock-jump", catalog.AttackPhase)
	for b.Loop() {
		viewOf(a).Cache.Forget()
		a.View()
	}
}
