package library

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/lessonid"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/lessons"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// wantOutcomes lists the options of each move. A star marks the one that wins, and the rules
// that a run breaks follow a colon.
var wantOutcomes = map[string]string{
	"redis/01 move":        "before SETNX | *before EXPIRE: eventual-release | after EXPIRE | before release",
	"redis/01 rematch":     "before SET | after SET | before release",
	"redis/02 move":        "for 200 ms | *for 400 ms: only-owner-releases mutual-exclusion | for 3 s",
	"redis/02 rematch":     "for 200 ms | for 400 ms | for 3 s",
	"redis/05 move":        "for 5 s | for 15 s | *for 25 s: one-at-work",
	"redis/15 move":        "at 10.1 s | at 12 s | at 14 s | *at 19.9 s: mutual-exclusion no-stale-write",
	"fencing/01 move":      "by 50 ms | by 200 ms | *by 400 ms: no-stale-write",
	"fencing/01 rematch":   "by 50 ms | by 200 ms | by 400 ms",
	"redis/09 move":        "at 0 ms | *at 50 ms: mutual-exclusion | at 150 ms | at 1 s",
	"redis/09 rematch":     "at 0 ms | at 50 ms: mutual-exclusion | at 150 ms | at 1 s",
	"redis/13 move":        "n3 by 5 s | *n3 by 20 s: mutual-exclusion no-stale-write | n4 by 20 s",
	"redis/13 rematch":     "n3 by 5 s | n3 by 20 s: mutual-exclusion | n4 by 20 s",
	"zookeeper/02 move":    "W1 | W5 | W9 | *H: no-herd",
	"zookeeper/02 rematch": "W1 | W5 | W9 | H",
	"why/03 move":          "before BEGIN | before INSERT | *before COMMIT: no-duplicates | after COMMIT",
	"why/03 rematch":       "before BEGIN | before INSERT | before COMMIT | after COMMIT",
	"choose/01 move":       "Redis | ZooKeeper | *row lock: eventual-release",
}

func TestPlay_everyOption(t *testing.T) {
	t.Parallel()
	lib, untested := New(nil), maps.Clone(wantOutcomes)
	for _, id := range lessons.Path() {
		for _, leg := range route.Legs(cachedLesson(id, i18n.English), lib.Moves(id)) {
			if leg.Move == nil {
				continue
			}
			m := leg.Move
			name := lessonid.Short(id) + " " + m.Name
			delete(untested, name)
			t.Run(name, func(t *testing.T) {
				g, err := lib.Play(t.Context(), id, m.Name)
				if err != nil {
					t.Fatal(err)
				}
				var got []string
				for _, o := range g.Options {
					got = append(got, describeOutcome(o))
					checkPlace(t, o)
					checkFilled(t, g.Goal, g.Given, g.Action, o.Result, o.Why)
				}
				if got := strings.Join(got, " | "); got != wantOutcomes[name] {
					t.Errorf("got  %s\nwant %s", got, wantOutcomes[name])
				}
				if g.Options[g.Shown].Wins == m.Rematch || g.Shown == 0 {
					t.Errorf("show me plays option %d", g.Shown+1)
				}
			})
		}
	}
	if len(untested) > 0 {
		t.Errorf("the routes lack the moves %v", untested)
	}
}

func describeOutcome(o catalog.Outcome) string {
	text := o.Label.En
	if o.Wins {
		text = "*" + text
	}
	if broken := o.Recording.Trace.Broken(); len(broken) > 0 {
		text += ": " + strings.Join(broken, " ")
	}
	return text
}

// checkPlace compares the place that the baseline shows with the run.
func checkPlace(t *testing.T, o catalog.Outcome) {
	t.Helper()
	base, run := o.Baseline.Trace, o.Recording.Trace
	if len(base.Broken()) > 0 {
		t.Errorf("%s: the baseline breaks %v", o.Label.En, base.Broken())
	}
	for _, at := range []int64{int64(o.Place.From), int64(o.Place.To)} {
		if !slices.ContainsFunc(base.Marks(), func(m trace.Mark) bool { return m.Step > 0 && base.Event(m.Step).At == at }) {
			t.Errorf("%s: the baseline has no marked step at %s", o.Label.En, trace.Instant(at))
		}
	}
	struck := false
	for step := 1; step <= run.Len(); step++ {
		e := run.Event(step)
		struck = struck || e.At == int64(o.Place.From) && strikes(e, o.Place)
	}
	if !struck {
		t.Errorf("%s: nothing strikes at %v", o.Label.En, o.Place)
	}
}

// strikes reports whether an event is a fault, or the step or request that a length belongs to.
func strikes(e *trace.Event, p catalog.Place) bool {
	lengthens := p.To > p.From && (e.Kind == trace.KindCall || e.Kind == trace.KindSend)
	return e.Kind == trace.KindExpire || e.Actor == p.Actor && (e.Kind == trace.KindFault || lengthens)
}

var unfilled = regexp.MustCompile(`[{}]|\bnone\b|\bgone\b[^,]| [,.]|  |^$`)

func checkFilled(t *testing.T, texts ...i18n.Text) {
	t.Helper()
	for _, text := range texts {
		if unfilled.MatchString(text.En) || unfilled.MatchString(text.Zh) || text.En == text.Zh {
			t.Errorf("a value or a translation is missing in %q", text)
		}
	}
}

func TestMoves_numbersComeFromTheRun(t *testing.T) {
	number := regexp.MustCompile(`\b\d`)
	for id, all := range moves() {
		for _, m := range all {
			texts := []i18n.Text{m.Goal, m.Given, m.Action, m.Won, m.Lost}
			for _, o := range m.Options {
				texts = append(texts, o.Why)
			}
			for _, text := range texts {
				if number.MatchString(placeholder.ReplaceAllString(text.En+" "+text.Zh, "")) {
					t.Errorf("%s has a number written by hand: %q", id, text)
				}
			}
		}
	}
}

func TestMoves_onlyOfEmbeddedLessons(t *testing.T) {
	id := lessons.Path()[1]
	copied, err := scenarios.Load(id)
	if err != nil {
		t.Fatal(err)
	}
	if got := New(copied).Moves(id); len(got) > 0 {
		t.Errorf("a user's file has the moves %v", got)
	}
	if _, err := New(nil).Play(t.Context(), id, "set-nx-px"); err == nil {
		t.Error("Play accepts a variant's name")
	}
}

// BenchmarkPlay reports the time for one run of each move. The budget is 100 ms.
func BenchmarkPlay(b *testing.B) {
	lib := New(nil)
	for _, id := range lessons.Path() {
		for _, m := range lib.movesOf(id) {
			b.Run(lessonid.Short(id)+"/"+m.Name, func(b *testing.B) {
				for b.Loop() {
					if _, err := lib.Play(b.Context(), id, m.Name); err != nil {
						b.Fatal(err)
					}
				}
				b.ReportMetric(float64(b.Elapsed().Milliseconds())/float64(b.N*len(m.Options)), "ms/option")
			})
		}
	}
}
