package tui_test

import (
	"regexp"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"github.com/lockstep-sim/lockstep/internal/course/library"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/lessons"
	"github.com/lockstep-sim/lockstep/tui"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func newcomer(t *testing.T, lang tui.Lang) *screen.App {
	a := tui.NewApp(t.Context(), library.New(nil), tui.Options{Lang: lang})
	screentest.Resize(a, 80, 24)
	return a
}

var offersEnter = regexp.MustCompile(`(\n |   )enter |just show me|直接看`)

// walkUntil goes on until the screen shows a text, and returns that screen. It presses enter
// at a question and where the screen offers it, and m elsewhere.
func walkUntil(t *testing.T, a tea.Model, text string) string {
	t.Helper()
	for range 40 {
		key := "m"
		if offersEnter.MatchString(screentest.Seen(a)) {
			key = "enter"
		}
		screentest.Press(a, key)
		if seen := screentest.Seen(a); strings.Contains(seen, text) {
			return seen
		}
	}
	t.Fatalf("the walk never leads to %q:\n%s", text, screentest.Seen(a))
	return ""
}

func TestPath_walksEveryTour(t *testing.T) {
	for lang, end := range map[tui.Lang]string{tui.English: "finished the path", tui.Chinese: "入门路线学完了"} {
		a, summary := newcomer(t, lang), ""
		for _, id := range lessons.Path() {
			for _, variant := range lessons.Tour(id) {
				if strings.Contains(summary, end) {
					t.Fatalf("the path ends before %s %s", id, variant)
				}
				summary = walkUntil(t, a, "\n t ")
				header, _, _ := strings.Cut(summary, "\n")
				if !strings.Contains(header, " "+variant+" ") || strings.Count(summary, "\n enter ") != 2 || strings.Contains(summary, "\n v ") {
					t.Fatalf("want the whole summary of %s %s, with one way on:\n%s", id, variant, summary)
				}
				if tour := lessons.Tour(id); strings.Contains(summary, "\n • ") != (variant == tour[len(tour)-1]) {
					t.Errorf("want the points after the last variant only:\n%s", summary)
				}
			}
		}
		screentest.WantSeen(t, a, end)
	}
}

func TestPath_renewalIsAskedOnce(t *testing.T) {
	a := newcomer(t, tui.English)
	a.Open(catalog.Link{Lesson: "redis/05-watchdog", Variant: "watchdog-crash"})
	walkUntil(t, a, "just show me")
	screentest.WantSeen(t, a, "When does it get the lock")
}

func TestPath_screensExplainThemselves(t *testing.T) {
	for _, c := range []struct{ lesson, variant, at, want string }{
		{"why/01-local-mutex", "local-mutex", "drops to 0", "Go on to see the answer"},
		{"why/01-local-mutex", "local-mutex", "Answer: -2", "Your answer: 0|Where does the stock|The stock is -2"},
		{"choose/02-holder-pause", "row-timeout", "Answer: both", "B gets it"},
		{"choose/02-holder-pause", "etcd-fenced", "Answer: B's 2", "rejects the write"},
		{"redis/01-setnx-expire-crash", "setnx-expire", "Answer: never", "no expiry"},
		{"redis/05-watchdog", "no-renewal", "Answer: at 31 s", "B now holds"},
		{"redis/15-long-pause", "watchdog-early", "Answer: yes", "resumes with 14.9 s"},
		{"zookeeper/02-herd", "predecessor", "Answer: only", "Only W1 wakes"},
		{"zookeeper/02-herd", "predecessor", "H releases the lock", "watch different nodes"},
		{"zookeeper/02-herd", "herd", "H releases the lock", "GET lock-0 watch"},
		{"zookeeper/02-herd", "herd", "\n t ", "Rule broken|come at the end of the lesson"},
		{"zookeeper/05-session-expiry", "crash", "Answer: at about 14 s", "At the next tick"},
		{"choose/02-holder-pause", "row", "Answer: only A", "14.500 s"},
		{"choose/02-holder-pause", "etcd", "last renewal", "The reply A#1@2 says"},
		{"redis/02-del-mis-delete", "del", "452 ms", "A: DEL"},
		{"redis/09-failover", "wait-not-closed", "╳ dies", "A's key is on replica1"},
		{"redis/09-failover", "wait-not-closed", "10.014 s", "WRITE report = 1  "},
		{"why/04-second-defence", "plain-upsert", "Which rating", "A has resumed|DO UPDATE"},
		{"fencing/01-stale-write", "fenced-resource", "B writes 2", "largest token 34|token 34 ─"},
		{"fencing/01-stale-write", "fenced-resource", "\n t ", "≠ The data stayed right"},
	} {
		a := newcomer(t, tui.English)
		a.Open(catalog.Link{Lesson: c.lesson, Variant: c.variant})
		walkUntil(t, a, c.at)
		screentest.WantSeen(t, a, strings.Split(c.want, "|")...)
	}
}

func TestPath_goesOnWhereAWhatIfBegan(t *testing.T) {
	a, _ := open(t, library.New(nil), tui.Options{Lesson: "redis/02-del-mis-delete", Variant: "del", At: "102ms"})
	screentest.Resize(a, 80, 24)
	header, _, _ := strings.Cut(screentest.Seen(a), "\n")
	screentest.Press(a, "w", "enter")
	walkUntil(t, a, "go on with del")
	screentest.WantSeen(t, a, "✎")
	screentest.Press(a, "enter")
	screentest.WantSeen(t, a, header)
}
