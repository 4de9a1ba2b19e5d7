package app_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/internal/extras"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/sim/schedule/puzzle"
	"github.com/lockstep-sim/lockstep/tui"
	"github.com/lockstep-sim/lockstep/tui/internal/app"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func pictureOf(a *screen.App) *runscreen.Picture { return viewOf(a).StaticScreen.Picture }

// atTallPuzzle opens a board in a window that has room for any picture.
func atTallPuzzle(t *testing.T) *screen.App {
	a := newcomer(t)
	screentest.Resize(a, 120, 40)
	return atPhase(a, delLesson, catalog.AttackPhase)
}

func TestPicture_growsAndShrinks(t *testing.T) {
	a := atTallPuzzle(t)
	play(a, "a")
	first := screentest.Seen(a)
	screentest.WantSeen(t, a, "lease: 30 s", "A: SET lock A NX PX 30000 (OK).")
	wantUnseen(t, a, "expires")
	play(a, "t")
	screentest.WantSeen(t, a, "expires", "let 40 s pass; A: its lease runs out")
	play(a, "baa")
	screentest.WantSeen(t, a, "DEL removes B's lock", "A deleted B's lock", "Rule broken: only the owner")
	play(a, "uuuu")
	if seen := screentest.Seen(a); seen != first {
		t.Errorf("undo leads to\n%s\nwant\n%s", seen, first)
	}
}

func TestPicture_refusedReleaseOfEitherClient(t *testing.T) {
	for _, win := range []string{winOfA, winOfB} {
		a := atTallPuzzle(t)
		play(a, win)
		screentest.Press(a, "n", "2", "enter")
		screentest.WantSeen(t, a, "not mine")
	}
}

func TestPicture_followsTheBoard(t *testing.T) {
	a := atTallPuzzle(t)
	_, first := a.Update(screentest.KeyMsg("a"))
	screentest.WantSeen(t, a, "SET lock A NX PX 30000 → OK", "lock = A")
	wantUnseen(t, a, "lease: 30 s")
	_, second := a.Update(screentest.KeyMsg("t"))
	screentest.Finish(a, second)
	screentest.Finish(a, first)
	if got := pictureOf(a).Moves; got != "at" {
		t.Errorf("the picture is of %q, want that of the last key", got)
	}
}

func TestPicture_keepsOnlyTheLatest(t *testing.T) {
	a := atTallPuzzle(t)
	start := pictureOf(a)
	play(a, "au")
	if pictureOf(a) != start {
		t.Error("undo has made the picture again")
	}
	play(a, "a")
	first := pictureOf(a)
	for _, game := range []string{"btabtba", "bbtabata", "btbbatat", "bbbataa", "bbbaata"} {
		play(a, puzzle.Restart+game)
	}
	if play(a, puzzle.Restart+"a"); pictureOf(a) == first {
		t.Error("the oldest picture is still kept")
	}
}

func TestPicture_ownFile(t *testing.T) {
	a := inOwnPuzzle(t)
	screentest.Resize(a, 120, 40)
	play(a, "abab")
	if p := pictureOf(a); p == nil || p.Moves != "abab" || p.Err != nil {
		t.Errorf("the picture is %+v:\n%s", p, screentest.Seen(a))
	}
	screentest.WantSeen(t, a, "Rule broken")
}

func TestPicture_needsRoom(t *testing.T) {
	for _, c := range []struct {
		lesson        string
		width, height int
		want          bool
	}{
		{delLesson, 80, runscreen.PictureScreen, true},
		{delLesson, 80, runscreen.PictureScreen - 1, false},
		{delLesson, runscreen.PuzzleKeysWidth - 1, 40, false},
		{"redis/09-failover", 80, 24, false},
		{"redis/09-failover", 120, 40, true},
	} {
		a := atPhase(newcomer(t), c.lesson, catalog.AttackPhase)
		screentest.Resize(a, c.width, c.height)
		if got := viewOf(a).ShowsPicture(); got != c.want {
			t.Errorf("%+v: got %t", c, got)
		}
	}
}

// In random games on every board, the picture neither comes nor goes, and takes nothing from the board.
func TestPicture_randomGames(t *testing.T) {
	lib := extras.Content(nil)
	for _, id := range sweep.First(puzzleLessons) {
		t.Run(id, func(t *testing.T) {
			t.Parallel()
			rng := rand.New(rand.NewPCG(1, 2))
			for _, lang := range []i18n.Lang{i18n.English, i18n.Chinese} {
				a := app.NewApp(t.Context(), lib, tui.Options{Lang: lang})
				screentest.Resize(a, 80, runscreen.PictureScreen)
				playAtRandom(t, atPhase(a, id, catalog.AttackPhase), rng)
				for patch := range len(gameOf(t, a).Boards) - 1 {
					screentest.Press(atPhase(a, id, catalog.PatchPhase), string(rune('1'+patch)), "enter", puzzle.Restart)
					playAtRandom(t, a, rng)
				}
			}
		})
	}
}

func playAtRandom(t *testing.T, a *screen.App, rng *rand.Rand) {
	g, shows, c := gameOf(t, a), viewOf(a).ShowsPicture(), screenCheck{t, a, map[string]bool{}}
	for range 20 {
		screentest.Press(a, g.Moves[rng.IntN(len(g.Moves))].Key)
		if viewOf(a).ShowsPicture() != shows {
			c.report("the picture comes or goes")
		}
		if !shows {
			continue
		}
		if p := pictureOf(a); p.Moves != g.Played() || p.Err != nil {
			c.report("the picture is not that of the moves")
		}
		c.wholeBoard(viewOf(a).StaticScreen, c.uncut())
	}
}

// BenchmarkPuzzlePicture reports the median times from a key to the board's frame, and to the frame with a picture
// that is not cached. The limit for the latter is 50 ms.
func BenchmarkPuzzlePicture(b *testing.B) {
	median := func(times []time.Duration) float64 {
		slices.Sort(times)
		return times[len(times)/2].Seconds() * 1000
	}
	for _, id := range puzzleLessons {
		b.Run(id, func(b *testing.B) {
			a, rng := app.NewApp(b.Context(), extras.Content(nil), tui.Options{}), rand.New(rand.NewPCG(1, 2))
			screentest.Resize(a, 160, 45)
			g := viewOf(atPhase(a, id, catalog.AttackPhase)).StaticScreen.Game
			var boards, pictures []time.Duration
			for b.Loop() {
				for made := false; !made; {
					if g.Won() || rng.IntN(20) == 0 || strings.Count(g.Played(), puzzle.Wait) > 3 {
						screentest.Press(a, puzzle.Restart)
					}
					began := time.Now()
					_, job := a.Update(screentest.KeyMsg(g.Moves[rng.IntN(len(g.Moves))].Key))
					a.View()
					board := time.Since(began)
					if made = pictureOf(a).Moves != g.Played(); made {
						screentest.Finish(a, job)
						a.View()
						boards, pictures = append(boards, board), append(pictures, time.Since(began))
					}
				}
			}
			b.ReportMetric(median(boards), "ms/board")
			b.ReportMetric(median(pictures), "ms/picture")
		})
	}
}

func TestPicture_enterLeadsFromTheWinToThePatches(t *testing.T) {
	const explanation = "B releases late."
	a := atTallPuzzle(t)
	screentest.Resize(a, 100, runscreen.PictureScreen)
	play(a, winOfB)
	screentest.WantSeen(t, a, "enter  now fix it", "tab see why on the timeline")
	screentest.Press(a, "enter")
	wantPhase(t, a, catalog.PatchPhase)
	wantRun(t, a, winOfB)
	screentest.WantSeen(t, a, explanation)

	screentest.Press(a, "pgup")
	wantPhase(t, a, catalog.WinRound)
	screentest.WantSeen(t, a, explanation)
	screentest.Press(a, "enter")
	wantPhase(t, a, catalog.PatchPhase)
	wantUnseen(t, a, explanation)

	screentest.Press(a, "pgup", "pgup", "pgup", "tab")
	wantPhase(t, a, catalog.WinRound)
}

func TestPicture_lessonWithoutPatchesKeepsItsTimeline(t *testing.T) {
	a := atPhase(newcomer(t), mutexLesson, catalog.AttackPhase)
	screentest.Resize(a, 120, 40)
	screentest.Press(a, "tab", "enter")
	wantPhase(t, a, catalog.WinRound)
}

func TestPicture_explanationFitsAboveThePatches(t *testing.T) {
	lib := extras.Content(nil)
	for _, id := range sweep.First(puzzleLessons[1:]) {
		for _, lang := range []i18n.Lang{i18n.English, i18n.Chinese} {
			a := app.NewApp(t.Context(), lib, tui.Options{Lang: lang})
			screentest.Resize(a, 80, runscreen.PictureScreen)
			v := viewOf(atPhase(a, id, catalog.PatchPhase))
			screenCheck{t, a, map[string]bool{}}.uncut()
			last := slices.Max(v.DuelRun.Result().Stops)
			wantOnCard(t, a, agenda.Narration(v.Shown.Run.Timeline, v.Shown.Run.Text(lang), last))
		}
	}
}

func TestPicture_lowWindowMentionsItOnlyIfTrue(t *testing.T) {
	const remark = "a window of 30 rows draws the timeline as you play"
	a := atPuzzle(t)
	screentest.WantSeen(t, a, remark)
	play(a, "a")
	wantUnseen(t, a, remark)
	for _, id := range sweep.First(puzzleLessons) {
		screentest.Resize(a, 80, 24)
		promised := strings.Contains(screentest.Seen(atPhase(a, id, catalog.AttackPhase)), remark)
		screentest.Resize(a, 80, 30)
		wantUnseen(t, a, remark)
		if shown := viewOf(a).ShowsPicture(); shown != promised {
			t.Errorf("%s promises a picture: %t, and shows one: %t", id, promised, shown)
		}
	}
}

// B gets the key at 15.154 s, which the axis rounds up, and starts its work 2 ms later.
func TestPicture_timesStayInOrder(t *testing.T) {
	a := atPhase(newcomer(t), "consul/02-session-invalidated", catalog.AttackPhase)
	screentest.Resize(a, 100, runscreen.PictureScreen)
	screentest.Press(a, "tab", "tab")
	screentest.WantSeen(t, a, "15.156 s")
	wantUnseen(t, a, "15.2 s")
}

// A's rightful bar is so short here that its hint would stand above the stretch in which A is wrong.
func TestPicture_hintAvoidsAMistake(t *testing.T) {
	a := newcomer(t)
	screentest.Resize(a, 100, runscreen.PictureScreen)
	a.OpenLesson("consul/02-session-invalidated")
	screentest.Finish(a, a.Init())
	screentest.WantSeen(t, a, "lock-delay")
	wantUnseen(t, a, "rightly thinks")
}
