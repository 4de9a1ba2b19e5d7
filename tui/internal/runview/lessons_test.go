package runview_test

import (
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/course/library"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/runview"
)

var lessons = library.New(nil)

// stepOf returns the first step of a kind whose text contains text.
func stepOf(t testing.TB, v runview.View, kind trace.Kind, text string) int {
	t.Helper()
	for step := 1; step <= v.Run.Timeline.Len(); step++ {
		if e := v.Run.Trace.Event(step); e.Kind == kind && strings.Contains(e.Text, text) {
			return step
		}
	}
	t.Fatalf("%s has no %s %q", v.Lesson.ID, kind, text)
	return 0
}

func TestDraw_lessons(t *testing.T) {
	for _, c := range []struct {
		id    string
		kind  trace.Kind
		text  string
		focus runview.Pane
		want  string // texts that signs separate
	}{
		{"redis/02", trace.KindExec, "DEL", 0, "others: C|▶│ 1: deleted|✗ Rule broken: only the owner may release a lock."},
		{"redis/02", trace.KindBelief, "over", 0, "≠ works without a lease|A owns the lock|A should stop now"},
		{"redis/17", trace.KindExec, "PUBLISH", 0, "3 listening|replies: 3 listening."},
		{"choose/02", trace.KindExec, "SHOW", 0, "replies: 'read committed'."},
		{"choose/02", trace.KindReceive, "SHOW", 0, "postgres: 'read committed'."},
		{"redis/02", trace.KindExpire, "", runview.PaneStore, "lock:order:1 expired"},
		{"redis/09", trace.KindExec, "B#1", 0, "others: replica2, s1–s3|╳ primary dies|s2 promotes replica1|PX 30000"},
		{"redis/10", trace.KindFault, "again", 0, "↻"},
		{"redis/12", trace.KindReturn, "granted", 0, "n1 n2 n3 n4 n5|A owns the lock (4 of 5)|✗ lost"},
		{"redis/17", trace.KindExec, "rw_release", 0, "A,B 1 ◀|rw_release|subscribed"},
		{"fencing/01", trace.KindFault, "paused", 0, "A is paused for 1.5 s."},
		{"zookeeper/02", trace.KindReturn, "release", 0, "W1 W2–W9|8 waiting|7× woken"},
		{"database/02", trace.KindExec, "DELETE", 0, "╳ crashes|150.003s"},
		{"database/06", trace.KindNote, "waits", 0, "waits for row cup|: mug ─|: cup ╌"},
		{"fencing/01", trace.KindCall, "write", 0, "B writes report = 2."},
	} {
		v := open(t, lessons, c.id, "")
		clear(v.Run.Text(v.Lang).Narration)
		v.Cursor, v.Focus = stepOf(t, v, c.kind, c.text), c.focus
		frame := draw(v)
		for want := range strings.SplitSeq(c.want, "|") {
			if !strings.Contains(strings.Join(strings.Fields(frame), " "), want) {
				t.Errorf("%s lacks %q:\n%s", c.id, want, frame)
			}
		}
	}
}

// Every step has a row and a text, and the ruler stays where it is.
func TestDraw_everyLesson(t *testing.T) {
	const ruler = 15
	for _, c := range lessons.Chapters(i18n.English) {
		for _, l := range c.Lessons {
			v := openLesson(t, lessons, l, "")
			for v.Cursor = 1; v.Cursor <= min(v.Run.Timeline.Len(), 60); v.Cursor++ {
				for _, v.Lang = range []i18n.Lang{i18n.English, i18n.Chinese} {
					frame := draw(v)
					rows := strings.Split(frame, "\n")
					before, _, found := strings.Cut(frame, "\n▸")
					if !found || v.Frame().StepAt(strings.Count(before, "\n")+1) != v.Cursor || strings.Contains(frame, "%!") ||
						strings.Trim(rows[ruler], " ━◆✗╌·") != "●" || rows[ruler+1]+rows[ruler+2] == "" {
						t.Fatalf("%s, step %d:\n%s", l.ID, v.Cursor, frame)
					}
				}
			}
		}
	}
}

func TestShiftLanes_reachesEveryActor(t *testing.T) {
	for _, id := range []string{"redis/09", "zookeeper/02"} {
		v, heads := open(t, lessons, id, ""), ""
		for range v.Run.Timeline.Header.Actors {
			for _, v.Cursor = range []int{1, v.Run.Timeline.Len()} {
				heads += strings.Split(draw(v), "\n")[2] + " \n"
			}
			v.FirstLane, _, _ = v.Frame().ShiftLanes(1, 0)
		}
		for _, a := range v.Run.Timeline.Header.Actors {
			if !strings.Contains(heads, " "+a.Name+" ") {
				t.Errorf("%s never has a lane:\n%s", a.Name, heads)
			}
		}
	}
}

// BenchmarkFrame draws 200×50 cells at the first broken rule. The budget is 5 ms.
func BenchmarkFrame(b *testing.B) {
	for _, c := range [][2]string{{"redis/02", "del"}, {"zookeeper/02", "herd"}, {"zookeeper/02", "herd-1000"}} {
		b.Run(c[1], func(b *testing.B) {
			v := open(b, lessons, c[0], c[1])
			v.Width, v.Height, v.Cursor = 200, 50, v.Run.Trace.Violations()[0].Step
			draw(v) // fills the caches
			for b.Loop() {
				styled(v, v.On)
			}
		})
	}
}
