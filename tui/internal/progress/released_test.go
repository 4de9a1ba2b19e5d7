package progress

import (
	"os"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/compat"
)

// TestOpen_releasedFile reads a file that the player of 19a8ac36 wrote. Commit ab955ea
// kept no progress.
func TestOpen_releasedFile(t *testing.T) {
	data := compat.Read(t, "19a8ac36/progress.json")
	path := fileWith(t, string(data))
	s := open(t, path)

	const own = "the TTL is 250 ms, A pauses for 300 ms after its SET"
	wantEqual(t, s.Settings(), Settings{LaterSteps: true, Lang: "zh"})
	wantEqual(t, s.Lesson("redis/02-del-mis-delete"), LessonState{
		Seen: []string{"del", "compare-and-delete"}, Done: true, Resume: Resume{Variant: own, Step: 2, Time: "0 ms"},
		Own: []Own{{Name: own, Base: "compare-and-delete", If: []string{"pause A after SET for 300ms"}, Set: []string{"ttl=250ms"}}},
	})
	wantEqual(t, s.Card("mutex"), CardResult{Practised: true})
	wantEqual(t, s.Card("lock"), CardResult{Practised: true, Again: true})

	// Saving the same progress gives the same file, which the released player can still read.
	must(t, os.Remove(path))
	s.SetLang("zh")
	wantNone(t, s.Save())
	wantFile(t, path, string(data))
}

// TestOpen_releasedScore reads a file of 01572ea9, which added the theme, the answers and the dare.
func TestOpen_releasedScore(t *testing.T) {
	data := compat.Read(t, "01572ea9/progress.json")
	path := fileWith(t, string(data))
	s := open(t, path)

	wantEqual(t, s.Settings(), Settings{Questions: true, Lang: "zh", Theme: "dark"})
	l := s.Lesson("redis/02-del-mis-delete")
	wantEqual(t, l.Answers, map[string]Guess{"compare-and-delete a-releases": Wrong, "compare-and-delete a-told": Right})
	wantEqual(t, l.Broke, true)
	wantEqual(t, s.Card("herd"), CardResult{Again: true})

	must(t, os.Remove(path))
	s.SetLang("zh")
	wantNone(t, s.Save())
	wantFile(t, path, string(data))
}

// TestOpen_releasedCourse reads a file of 4ddd3021, which added the signs. Its player has been through
// the course with all moves, and through a mock interview.
func TestOpen_releasedCourse(t *testing.T) {
	data := compat.Read(t, "4ddd3021/progress.json")
	path := fileWith(t, string(data))
	s := open(t, path)

	wantEqual(t, s.Lesson("why/03-lock-and-transaction"), LessonState{
		Seen: []string{"released-inside", "early-snapshot", "lock-outside"}, Done: true, Broke: true,
		Answers: map[string]Guess{"early-snapshot b-sees-nothing": Corrected},
	})
	wantEqual(t, s.Knows("gauge"), true)
	wantEqual(t, s.Card("token"), CardResult{Practised: true})
	wantEqual(t, s.Card("redlock"), CardResult{Again: true})

	must(t, os.Remove(path))
	s.SetLang("zh")
	wantNone(t, s.Save())
	wantFile(t, path, string(data))
}

// TestOpen_releasedDuels reads a file of 74c40cf2, which added the patches, the answers shown and the latest lesson.
// Its player has been through the course and every card, and has left some duels halfway.
func TestOpen_releasedDuels(t *testing.T) {
	data := compat.Read(t, "74c40cf2/progress.json")
	path := fileWith(t, string(data))
	s := open(t, path)

	wantEqual(t, s.Lesson("redis/02-del-mis-delete"), LessonState{
		Done: true, Broke: true, Resume: Resume{Variant: "race"},
		Answers: map[string]Guess{"mend": Corrected}, Shown: []string{"move", "mend"},
	})
	wantEqual(t, s.Lesson("redis/09-failover"), LessonState{Done: true, Shown: []string{"move", "mend"}})
	wantEqual(t, s.Latest(), "redis/05-watchdog")
	wantEqual(t, s.Card("service"), CardResult{Practised: true})
	wantEqual(t, s.Card("redlock"), CardResult{Again: true})

	must(t, os.Remove(path))
	s.SetLang("zh")
	wantNone(t, s.Save())
	wantFile(t, path, string(data))
}

// TestOpen_releasedMotion reads a file of 503d0aef, which added the setting that turns motion off.
func TestOpen_releasedMotion(t *testing.T) {
	data := compat.Read(t, "503d0aef/progress.json")
	path := fileWith(t, string(data))
	s := open(t, path)

	wantEqual(t, s.Settings().Still, true)
	wantEqual(t, s.Card("mutex"), CardResult{Practised: true})

	must(t, os.Remove(path))
	s.SetStill(true)
	wantNone(t, s.Save())
	wantFile(t, path, string(data))
}

// TestOpen_releasedBoard reads a file of 304b3678, which stores the runs of the board as lessons.
func TestOpen_releasedBoard(t *testing.T) {
	data := compat.Read(t, "304b3678/progress.json")
	path := fileWith(t, string(data))
	s := open(t, path)

	const own = "A crashes at 3 ms"
	wantEqual(t, s.Lesson("board/release-set"), LessonState{Seen: []string{"release"}, Done: true})
	wantEqual(t, s.Lesson("board/write-token"), LessonState{
		Resume: Resume{Variant: own, Step: 6, Time: "2 ms"},
		Own:    []Own{{Name: own, Base: "write", If: []string{"crash A at 3ms"}}},
	})

	must(t, os.Remove(path))
	s.SetStill(true)
	wantNone(t, s.Save())
	wantFile(t, path, string(data))
}

// TestOpen_releasedIncidents reads a file of df87767d, which stores the built-in incidents as lessons.
func TestOpen_releasedIncidents(t *testing.T) {
	data := compat.Read(t, "df87767d/progress.json")
	path := fileWith(t, string(data))
	s := open(t, path)

	wantEqual(t, s.Lesson("incidents/unlock-before-commit"), LessonState{Seen: []string{"bug", "fix"}, Done: true})
	wantEqual(t, s.Lesson("incidents/snapshot-before-lock").Resume, Resume{Variant: "bug", Step: 64, Time: "17 ms"})

	must(t, os.Remove(path))
	s.SetStill(true)
	wantNone(t, s.Save())
	wantFile(t, path, string(data))
}

// TestOpen_releasedFinaleAndTasks reads a file of 9fba1f8b, which also stores the finale's rows and the interview's tasks.
func TestOpen_releasedFinaleAndTasks(t *testing.T) {
	data := compat.Read(t, "9fba1f8b/progress.json")
	path := fileWith(t, string(data))
	s := open(t, path)

	wantEqual(t, s.Lesson("finale").Shown, []string{"power", "pause", "connection"})
	wantEqual(t, s.Card("task-failover"), CardResult{Again: true})

	must(t, os.Remove(path))
	s.SetStill(false)
	wantNone(t, s.Save())
	wantFile(t, path, string(data))
}

// TestOpen_releasedChangesInDuels reads a file of 6c0c5eb8, whose own variants can also change a puzzle's win.
func TestOpen_releasedChangesInDuels(t *testing.T) {
	data := compat.Read(t, "6c0c5eb8/progress.json")
	path := fileWith(t, string(data))
	s := open(t, path)

	wantEqual(t, s.Lesson("redis/02-del-mis-delete").Own, []Own{
		{Name: "B crashes at 400 ms", Base: "check-gap@1", If: []string{"crash B at 400ms"}},
		{Name: "the TTL is 250 ms", Base: "move@7", Set: []string{"ttl=250ms"}},
		{Name: "B crashes at 40.302 s", Base: "win-aatba@0", If: []string{"crash B at 40.302s"}},
	})

	must(t, os.Remove(path))
	s.SetStill(false)
	wantNone(t, s.Save())
	wantFile(t, path, string(data))
}

// TestOpen_releasedChangesOnDials reads a file of 780b23f4, and saves it unchanged.
func TestOpen_releasedChangesOnDials(t *testing.T) {
	data := compat.Read(t, "780b23f4/progress.json")
	path := fileWith(t, string(data))
	s := open(t, path)

	wantEqual(t, s.Lesson("consul/02-session-invalidated").Own, []Own{
		{Name: "A pauses for 4 s before its CREATE", Base: "move@5", If: []string{"pause A before CREATE for 4s"}},
		{Name: "A crashes before its CREATE", Base: "longer@8", If: []string{"crash A before CREATE"}},
		{Name: "B crashes at 9.038 s", Base: "rematch@7", If: []string{"crash B at 9.038s"}},
	})

	must(t, os.Remove(path))
	s.SetStill(false)
	wantNone(t, s.Save())
	wantFile(t, path, string(data))
}

// TestOpen_releasedPredictions reads a file of 6dfd2a08, which also stores guesses, claims that a patch is safe,
// and the marks in the finale.
func TestOpen_releasedPredictions(t *testing.T) {
	data := compat.Read(t, "6dfd2a08/progress.json")
	path := fileWith(t, string(data))
	s := open(t, path)

	wantEqual(t, s.Lesson("redis/15-long-pause").Answers, map[string]Guess{"guess": Wrong})
	wantEqual(t, s.Lesson("fencing/01-stale-write").Answers, map[string]Guess{"safe": Wrong})
	wantEqual(t, s.Lesson("finale").Answers["board/finale-power-row"], Wrong)
	wantEqual(t, s.Lesson("finale").Answers["board/finale-power-etcd"], Right)

	must(t, os.Remove(path))
	s.SetStill(false)
	wantNone(t, s.Save())
	wantFile(t, path, string(data))
}

// TestOpen_releasedPatches reads a file of f91c3aa4, which also stores the first choice of a patch.
func TestOpen_releasedPatches(t *testing.T) {
	data := compat.Read(t, "f91c3aa4/progress.json")
	path := fileWith(t, string(data))
	s := open(t, path)

	wantEqual(t, s.Lesson("redis/02-del-mis-delete"), LessonState{
		Done: true, Broke: true, Answers: map[string]Guess{"patch": Wrong}, Shown: []string{"move", "mend"},
	})
	wantEqual(t, s.Lesson("redis/09-failover").Answers, map[string]Guess{"patch": Corrected})
	wantEqual(t, s.Lesson("fencing/01-stale-write").Answers, map[string]Guess{"patch": Right, "safe": Wrong})

	must(t, os.Remove(path))
	s.SetStill(false)
	wantNone(t, s.Save())
	wantFile(t, path, string(data))
}

// The player of 19a8ac36 ignores unknown fields, but does not save to a file of a higher version.
func TestSetTheme_keepsTheReleasedVersion(t *testing.T) {
	path := fileWith(t, `{"version": 1}`)
	s := open(t, path)
	s.SetTheme("light")
	wantNone(t, s.Save())
	wantFile(t, path, `{
  "version": 1,
  "settings": {
    "questions": true,
    "later_steps": false,
    "theme": "light"
  }
}
`)
}
